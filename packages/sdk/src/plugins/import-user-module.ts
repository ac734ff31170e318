/** Imports a user's subject or plugin, in TypeScript or JavaScript, without a build step. */

import { createRequire, registerHooks, type ResolveHookSync } from "node:module";
import { pathToFileURL } from "node:url";

/**
 * Marks a specifier as "resolve this package from that URL". Node's own API for that is behind a
 * flag.
 */
const RESOLVE_FROM = "engenho-resolve:";

let hasHooks = false;
let typeScript: Promise<void> | undefined;

/**
 * Imports a module of the user's. If the user's project has no `@engenho/…` package that the module
 * imports, the command's own copy is used. TypeScript stays enabled afterwards, because the module
 * may import more files later.
 *
 * @param url The `file:` URL of the module.
 * @param from The `import.meta.url` of a module of the command. The command's package must depend
 *   on tsx.
 */
export async function importUserModule(
  url: string,
  from: string,
): Promise<Record<string, unknown>> {
  installHooks(from);
  if (!isInstalledJavaScript(url)) await (typeScript ??= enableTypeScript(from));
  return await import(url);
}

/**
 * Returns the URL that `import(name)` would load in a module at `parent`.
 *
 * @throws Error With code `ERR_MODULE_NOT_FOUND` if the package is not installed there.
 */
export function resolvePackage(name: string, parent: string, from: string): string {
  installHooks(from);
  return import.meta.resolve(RESOLVE_FROM + encodeURIComponent(JSON.stringify([name, parent])));
}

/** Starting the compiler costs time that a published package does not need. */
function isInstalledJavaScript(url: string): boolean {
  return url.includes("/node_modules/") && /\.[cm]?js$/.test(url);
}

async function enableTypeScript(from: string): Promise<void> {
  // Both loaders: outside a package of type "module", Node may load a file as CommonJS. They are
  // imported, not required, because tsx's CommonJS build cannot register its ESM loader on Node 22.
  const urls = ["tsx/cjs/api", "tsx/esm/api"].map((api) => resolvePackage(api, from, from));
  const loaders: readonly { register(): unknown }[] = await Promise.all(
    urls.map((url) => import(url)),
  );
  for (const loader of loaders) loader.register();
}

function installHooks(from: string): void {
  if (hasHooks) return;
  registerHooks({ resolve: createResolveHook(from) });
  hasHooks = true;
}

function createResolveHook(from: string): ResolveHookSync {
  const require = createRequire(from);
  let isFallingBack = false;

  /** Newer versions of Node call the hook for `require.resolve` too, hence the flag. */
  function ownCopyOf(specifier: string): string | undefined {
    if (isFallingBack || !specifier.startsWith("@engenho/")) return undefined;
    isFallingBack = true;
    try {
      return pathToFileURL(require.resolve(specifier)).href;
    } catch {
      return undefined;
    } finally {
      isFallingBack = false;
    }
  }

  return (specifier, context, nextResolve) => {
    if (specifier.startsWith(RESOLVE_FROM)) {
      const request = decodeURIComponent(specifier.slice(RESOLVE_FROM.length));
      const [name, parentURL] = JSON.parse(request) as [string, string];
      return nextResolve(name, { ...context, parentURL });
    }
    try {
      return nextResolve(specifier, context);
    } catch (error) {
      const url = isNotFound(error) ? ownCopyOf(specifier) : undefined;
      if (url === undefined) throw error;
      return { url, shortCircuit: true };
    }
  };
}

/** Whether an import or a require failed because nothing is installed under that name. */
export function isNotFound(error: unknown): boolean {
  const code = (error as NodeJS.ErrnoException | undefined)?.code;
  return code === "ERR_MODULE_NOT_FOUND" || code === "MODULE_NOT_FOUND";
}
