/** Puts the modules and names that a reader needs first at the top of their groups. */

import { type Application, Converter, type Reflection } from "typedoc";

/** In the order in which they are shown. All others follow, in the order of the source. */
const mainNames: readonly string[] = [
  "@engenho/sdk",
  "@engenho/conformance",
  "@engenho/conformance/vitest",
  "StoreBackend",
  "createInMemoryBackend",
  "ResourceRef",
  "BackendError",
  "Driver",
  "createBackend",
  "StoredEntry",
  "BackendPlugin",
  "FormatAdapter",
  "defineSubject",
  "Subject",
  "pluginSubject",
  "runSuite",
  "Report",
  "writeReports",
  "checkLinearizability",
  "mix",
];

/** Lower than the priorities at which typedoc builds and sorts its categories. */
const afterCategories = -1_000;

/** Registers the ordering on a typedoc application. */
export function putMainNamesFirst(app: Application): void {
  app.converter.on(
    Converter.EVENT_RESOLVE_END,
    ({ project }) => {
      for (const { categories = [] } of [project, ...(project.children ?? [])])
        for (const { children } of categories) children.sort((a, b) => rankOf(a) - rankOf(b));
    },
    afterCategories,
  );
}

function rankOf({ name }: Reflection): number {
  if (mainNames.includes(name)) return mainNames.indexOf(name);
  return name.startsWith("@engenho/sdk/") ? mainNames.length : mainNames.length + 1;
}
