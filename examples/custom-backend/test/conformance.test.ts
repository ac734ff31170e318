import { requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import subject from "../conformance.ts";

/**
 * The driver's calls, its lock and the subject's hooks. The rest mostly tests `createBackend`,
 * which the shipped backends cover, so only the soak repeats it.
 */
const ofDriver = /^(CORE-(0[01].|10[0246])|SNAP-01.|DUR-0(0[1-3]|1[2-4]))$/;
const isSoak = process.env["SOAK"] === "true";

// A minimal run. Without `thoroughSeconds`, the suite also tests large stores.
conformance(subject, {
  strict: true,
  thoroughSeconds: 1,
  requirements: requirements.filter(({ id }) => isSoak || ofDriver.test(id)),
});
