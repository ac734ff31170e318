/**
 * Puts the manual into the suite's package, because messages name its pages and an author may have
 * no clone.
 */

import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";

/** The pages outside `docs` that the manual sends its readers to. */
const otherPages = ["README.md", "SECURITY.md", "bench/results.md"];

export function copyManual(repository: string): void {
  const target = join(repository, "packages/conformance/dist");
  for (const path of ["docs", ...otherPages])
    cpSync(join(repository, path), join(target, path), { recursive: true });

  const pages = readdirSync(join(target, "docs"), { encoding: "utf8", recursive: true })
    .filter((path) => path.endsWith(".md"))
    .map((path) => `docs/${path.replaceAll("\\", "/")}`);
  for (const page of [...pages, ...otherPages]) {
    const text = readFileSync(join(target, page), "utf8");
    writeFileSync(join(target, page), withoutDeadLinks(text, page, repository, target));
  }
}

/**
 * Replaces each link to a file that only the repository has by that file's path.
 * @param page Its path in the repository, and in the copy.
 */
function withoutDeadLinks(text: string, page: string, repository: string, copy: string): string {
  return text.replaceAll(/\[([^\]]*)\]\(([^)#\s]+)[^)\s]*\)/g, (link, label, file) => {
    const path = posix.join(dirname(page), file);
    const isLeftOut = existsSync(join(repository, path)) && !existsSync(join(copy, path));
    return isLeftOut ? `${label} (\`${path}\` in the repository)` : link;
  });
}
