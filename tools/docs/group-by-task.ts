/**
 * Groups the exports of the large entry points by task. An export's source file decides, so that
 * new names need no tag.
 */

import {
  type Application,
  Comment,
  CommentTag,
  Converter,
  type DeclarationReflection,
} from "typedoc";

/** The groups, in the order in which pages show them. */
export const taskOrder = [
  "Using a store",
  "Writing a backend",
  "Plugins",
  "Formats",
  "Describing a subject",
  "Running the suite",
  "Reports",
  "Checking histories",
  "Mixing stores",
  "Compatibility with the Rust original",
  "Low level",
] as const;

type Task = (typeof taskOrder)[number];

/**
 * For each entry point, patterns for source paths. The first match wins, and the rest is "Low
 * level".
 */
const rules: Readonly<Record<string, readonly (readonly [RegExp, Task])[]>> = {
  "@engenho/sdk": [
    [/\/(check-arguments|domain|label-selector|managed|async\/.*)\.ts$/, "Low level"],
    [/\/src\/plugin\/|\/plugin\.ts$/, "Plugins"],
    [/\/src\/(contract|memory)\//, "Using a store"],
    [/\/src\/(backend|reference)\//, "Writing a backend"],
    [/\/src\/(adapters|codec)\//, "Formats"],
  ],
  "@engenho/conformance": [
    [
      /subject\.ts$(?<!run-subject\.ts)|\/(samples-from|simulated-disk)\.ts$|relay/,
      "Describing a subject",
    ],
    [/\/(run-\w+|select-requirements|check-settings|cannot-run-error)\.ts$/, "Running the suite"],
    [/\/src\/(report|verdict)\//, "Reports"],
    [/\/src\/checks\//, "Checking histories"],
  ],
  "@engenho/faces": [
    [/\/src\/mix\//, "Mixing stores"],
    [/\/src\//, "Compatibility with the Rust original"],
  ],
};

/** Registers the grouping on a typedoc application. */
export function groupByTask(app: Application): void {
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    for (const module of project.children ?? []) {
      const patterns = rules[module.name];
      if (patterns === undefined) continue;
      for (const child of module.children ?? []) {
        const path = child.sources?.[0]?.fullFileName ?? "";
        const task = patterns.find(([pattern]) => pattern.test(path))?.[1] ?? "Low level";
        setCategory(child, task);
      }
    }
  });
}

export function setCategory(reflection: DeclarationReflection, title: string): void {
  // A function's comment belongs to its signature, where typedoc looks for the tag too.
  const documented = reflection.signatures?.[0] ?? reflection;
  documented.comment ??= new Comment();
  documented.comment.blockTags.push(new CommentTag("@category", [{ kind: "text", text: title }]));
}
