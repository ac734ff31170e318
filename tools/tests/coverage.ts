/** The entry of the coverage provider. vitest loads it in its main process and in each worker. */

import { join } from "node:path";
import v8 from "@vitest/coverage-v8";
import type { CoverageProviderModule } from "vitest/node";

const coverage: CoverageProviderModule = {
  startCoverage(options) {
    // vitest turns the compile cache off, because it makes counts imprecise. The processes that
    // tests start are not counted, and without the cache each would strip the same types again.
    delete process.env["NODE_DISABLE_COMPILE_CACHE"];
    process.env["NODE_COMPILE_CACHE"] = join(import.meta.dirname, "../../node_modules/.cache/node");
    return v8.startCoverage?.(options);
  },
  takeCoverage: (options) => v8.takeCoverage?.(options),
  stopCoverage: (options) => v8.stopCoverage?.(options),
  async getProvider() {
    const { NativeCoverage } = await import("./native-coverage.ts");
    return new NativeCoverage();
  },
};

// oxlint-disable-next-line import/no-default-export
export default coverage;
