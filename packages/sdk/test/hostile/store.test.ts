/** Fuzzes backend calls: a failed call leaves the store unchanged. */

import { storeFamily } from "./families/store.ts";
import { testFamily } from "./fuzz-test.ts";

testFamily(storeFamily);
