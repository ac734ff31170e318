import { conformance } from "@engenho/conformance/vitest";
import subject from "../conformance.ts";

// A quick look. Without the option, large stores are judged too.
conformance(subject, { thoroughSeconds: 1 });
