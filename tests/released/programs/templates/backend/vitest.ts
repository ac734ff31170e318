/** Runs the suite as one vitest test per requirement. */

import { conformance } from "@engenho/conformance/vitest";
import subject from "./conformance.ts";

conformance(subject, { strict: true });
