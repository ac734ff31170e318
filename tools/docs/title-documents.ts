/**
 * Names each document after its heading instead of its file, and redirects links to a folder to its
 * README.
 */

import { dirname } from "node:path";
import { type Application, Converter, normalizePath } from "typedoc";

/** Registers the titling on a typedoc application. */
export function titleDocuments(app: Application): void {
  app.converter.on(Converter.EVENT_CREATE_DOCUMENT, (_context, document) => {
    const { files } = document.project;
    const path = files.getReflectionPath(document);
    if (path?.endsWith("/README.md") === true) {
      files.registerReflectionPath(normalizePath(dirname(path)), document);
    }
    const [first] = document.content;
    const title = /^# (.+)\n/.exec(first?.text ?? "");
    if (first?.kind !== "text" || title === null) return;
    document.name = title[1] ?? document.name;
    first.text = first.text.slice(title[0].length); // The page shows its name.
  });
}
