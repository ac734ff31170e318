/** Fuzzes the Protocol Buffers codec. */

import { protobufFamily } from "./families/protobuf.ts";
import { testFamily } from "./fuzz-test.ts";

testFamily(protobufFamily);
