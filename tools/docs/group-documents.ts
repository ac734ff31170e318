/** Gives the navigation the groups of the manual's index. */

import { resolve } from "node:path";
import { type Application, Converter } from "typedoc";
import { setCategory } from "./group-by-task.ts";

const apiGroup = "API";
const otherGroup = "Examples and results";

/** The groups in the order in which they are shown. */
export function groupOrder(groups: ReadonlyMap<string, string>): readonly string[] {
  const titles = [...new Set(groups.values())];
  return [...titles.flatMap((one) => (one === "Start" ? [one, apiGroup] : [one])), otherGroup];
}

/** @param groups The group of each page, by its absolute path. */
export function groupDocuments(app: Application, groups: ReadonlyMap<string, string>): void {
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    for (const document of project.documents ?? []) {
      const path = resolve(project.files.getReflectionPath(document) ?? "");
      document.frontmatter["category"] = groups.get(path) ?? otherGroup;
    }
    for (const module of project.children ?? []) setCategory(module, apiGroup);
  });
}
