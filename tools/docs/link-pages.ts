/**
 * Turns a path such as docs/sql.md in a doc comment into a link. The source has plain paths,
 * because a relative link would lead nowhere from an installed package.
 */

import { resolve } from "node:path";
import { type Application, type CommentDisplayPart, Converter } from "typedoc";

/** Registers the linking on a typedoc application. */
export function linkPages(app: Application, repository: string): void {
  app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }) => {
    const pages = new Map(
      project.documents?.map((page) => [
        resolve(project.files.getReflectionPath(page) ?? ""),
        page,
      ]),
    );

    function withLinks(part: CommentDisplayPart): CommentDisplayPart[] {
      if (part.kind !== "text") return [part];
      return part.text.split(/(\bdocs\/[\w/-]+\.md)/).map((text) => {
        const target = pages.get(resolve(repository, text));
        if (target === undefined) return { kind: "text", text };
        return { kind: "inline-tag", tag: "@link", text: target.name, target };
      });
    }

    for (const { comment } of Object.values(project.reflections))
      if (comment !== undefined) comment.summary = comment.summary.flatMap(withLinks);
  });
}
