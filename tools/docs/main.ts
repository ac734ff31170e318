/**
 * Generates the API reference in reports/docs. With `--check [PATH…]` it only validates, and paths
 * limit it to the packages that contain them. An undocumented export, a broken link or any other
 * warning fails the run.
 */

import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Application, Converter, OptionDefaults, type SourceReference } from "typedoc";
import { documentGroups, documents } from "./documents.ts";
import { entryPoints } from "./entry-points.ts";
import { groupByTask, taskOrder } from "./group-by-task.ts";
import { groupDocuments, groupOrder } from "./group-documents.ts";
import { linkPages } from "./link-pages.ts";
import { putMainNamesFirst } from "./main-names.ts";
import { nameModules } from "./name-modules.ts";
import { titleDocuments } from "./title-documents.ts";

const repository = join(import.meta.dirname, "../..");
const output = join(repository, "reports/docs");
const { values, positionals } = parseArgs({
  options: { check: { type: "boolean", default: false } },
  allowPositionals: true,
});
const isWholeRepository = positionals.length === 0;
const points = entryPoints(repository).filter(({ directory }) => isSelected(directory));
if (points.length === 0) process.exit(0);
const packageNames = [...new Set(points.map(({ packageName }) => packageName))];
const groups = documentGroups(repository);

const app = await Application.bootstrap({
  name: "engenho backends",
  entryPoints: points.map(({ source }) => source),
  tsconfig: join(import.meta.dirname, "tsconfig.json"),
  basePath: repository,
  readme: isWholeRepository ? join(repository, "README.md") : "none",
  projectDocuments: isWholeRepository ? documents(repository) : [],
  searchInDocuments: true,
  alwaysCreateEntryPointModule: true,
  excludeExternals: true,
  // `tsc -b` already checks the types, and is several times faster.
  skipErrorChecking: true,
  // Without these two, typedoc would ask git where the sources are published.
  disableGit: true,
  sourceLinkTemplate: "{path}",
  validation: {
    notExported: false, // below
    // Links cross packages, so they can only be resolved when all packages are loaded.
    invalidLink: isWholeRepository,
    invalidPath: isWholeRepository,
    rewrittenLink: isWholeRepository,
    notDocumented: true,
    unusedMergeModuleWith: true,
  },
  packagesRequiringDocumentation: packageNames,
  requiredToBeDocumented: [...OptionDefaults.requiredToBeDocumented, "Constructor"],
  useFirstParagraphOfCommentAsSummary: true,
  // An implementer reads the required members first. Pages keep the order of `documents`.
  sort: ["required-first", "source-order"],
  sortEntryPoints: false,
  // typedoc has one order for all pages, and "Writing a backend" is both a group and a task.
  categoryOrder: [...new Set([taskOrder[0], ...groupOrder(groups), ...taskOrder])],
  headings: { readme: false, document: true },
  navigation: { includeFolders: false, includeCategories: true, includeGroups: false },
  highlightLanguages: [
    "typescript",
    "json",
    "yaml",
    "shellscript",
    "rust",
    "hcl",
    "markdown",
    "text",
  ],
  customCss: join(import.meta.dirname, "style.css"),
  hideGenerator: true,
});
nameModules(app, points);
groupByTask(app);
groupDocuments(app, groups);
titleDocuments(app);
putMainNamesFirst(app);
linkPages(app, repository);
app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }) => {
  // Source files are named but not linked, because the repository has no fixed URL.
  for (const reflection of Object.values(project.reflections)) {
    const { sources = [] } = reflection as { sources?: SourceReference[] };
    for (const source of sources) delete source.url;
  }
});

const project = await app.convert();
if (project !== undefined) {
  app.validate(project);
  // typedoc reports types that are used but not exported for only one package at a time.
  app.options.setValue("validation", {
    notExported: true,
    invalidLink: false,
    invalidPath: false,
    rewrittenLink: false,
    notDocumented: false,
    unusedMergeModuleWith: false,
  });
  for (const name of packageNames) {
    project.packageName = name;
    app.validate(project);
  }
  if (!values.check) await app.generateDocs(project, output);
}
const problems = app.logger.errorCount + app.logger.warningCount;
process.exitCode = project === undefined || problems > 0 ? 1 : 0;

function isSelected(packageDirectory: string): boolean {
  if (isWholeRepository) return true;
  return positionals.some((path) => `${resolve(path)}/`.startsWith(`${packageDirectory}/`));
}
