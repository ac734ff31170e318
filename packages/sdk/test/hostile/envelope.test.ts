/** Fuzzes envelopes: each is either read correctly or rejected as `corrupt`. */

import { envelopeFamily } from "./families/envelope.ts";
import { expectWellFormedShare, testFamily } from "./fuzz-test.ts";

testFamily(envelopeFamily, expectWellFormedShare);
