/** Fuzzes the objects of an object store: each yields its changes or the error `corrupt`. */

import { logObjectFamily } from "./families/log-object.ts";
import { testFamily } from "./fuzz-test.ts";

testFamily(logObjectFamily);
