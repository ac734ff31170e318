/**
 * Runs `tests/packaging` first. In alphabetical order it would come last, and its slowest file
 * would leave the other core idle.
 */

import { BaseSequencer, type TestSpecification } from "vitest/node";

/**
 * Otherwise vitest's order, which keeps a project's files together so that they can share a
 * process.
 */
export class PackagingFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ project }: TestSpecification) => (project.name === "tests/packaging" ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}
