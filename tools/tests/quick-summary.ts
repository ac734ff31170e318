/** A vitest reporter that ends a quick run by saying what it left out, and how to run that. */

import type { Reporter } from "vitest/node";

const summary = `
These were the quick tests, which need only Node. Left out:
  types, lint, format and links            npm run check
  the other tests of one package           npm test --prefix packages/sdk
  real servers, systemd, installs, docs    npm test -- --all (see CONTRIBUTING.md for what it needs)`;

/** Prints after the other reporters. */
export class QuickSummary implements Reporter {
  onTestRunEnd(): void {
    console.log(summary);
  }
}
