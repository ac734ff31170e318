/** Fuzzes snapshots: each is either read correctly or rejected as `corrupt`. */

import { snapshotFamily } from "./families/snapshot.ts";
import { expectWellFormedShare, testFamily } from "./fuzz-test.ts";

testFamily(snapshotFamily, expectWellFormedShare);
