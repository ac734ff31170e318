/**
 * Runs some projects first. In alphabetical order they would come last, and their slowest files
 * would leave the other core idle.
 */

import { BaseSequencer, type TestSpecification } from "vitest/node";

const first = new Set(["tests/interop", "tests/packaging", "tests/programs"]);

/**
 * Otherwise vitest's order, which keeps a project's files together so that they can share a
 * process.
 */
export class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ project }: TestSpecification) => (first.has(project.name) ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}
