import { conformance } from "@engenho/conformance/vitest";
import subject from "../conformance.ts";

// A minimal run. Without this option, the suite also tests large stores.
conformance(subject, { strict: true, thoroughSeconds: 1 });
