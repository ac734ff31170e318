/** Fuzzes sealed files: each yields a catalog or a CatalogSnapshotError. */

import { sealedFamily } from "./families/sealed.ts";
import { testFamily } from "./fuzz-test.ts";

testFamily(sealedFamily);
