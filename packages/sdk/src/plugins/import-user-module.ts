/** Imports a user's subject or plugin, in TypeScript or JavaScript, without a build step. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import nodeModule, { createRequire, type ResolveHookSync } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { reasonOf } from "./import-failure.ts";
import { otherRuntime, runtimeAdvice } from "./runtime.ts";
import {
  betterTsconfig,
  defaultTsconfig,
  tsconfigAdvice,
  type TsconfigReader,
  withoutTypeAliases,
} from "./tsconfig.ts";

/**
 * Marks a specifier as "resolve this package from that URL". Node's own API for that is behind a
 * flag.
 */
const RESOLVE_FROM = "engenho-resolve:";

let hasHooks = false;
/** Resolves to the tsconfig that applies. tsx takes one for the whole process. */
let typeScript: Promise<string | undefined> | undefined;

/** The URLs of the TypeScript modules that have imported something. */
const importers = new Set<string>();

/**
 * Imports a module of the user's. If the user's project has no `@engenho/…` package that the module
 * imports, the command's own copy is used. TypeScript stays enabled afterwards, because the module
 * may import more files later. Its settings come from the tsconfig.json nearest to the first
 * module, unless that of the working directory has aliases or decorators which it lacks. Bun and
 * Deno import the module by their own rules instead.
 *
 * @param url The `file:` URL of the module.
 * @param from The `import.meta.url` of a module of the command. The command's package must depend
 *   on tsx. Without get-tsconfig, the working directory's tsconfig.json always applies.
 */
export async function importUserModule(
  url: string,
  from: string,
): Promise<Record<string, unknown>> {
  if (otherRuntime === undefined) installHooks(from);
  otherRuntime?.checkModule?.(url);
  const compiles = otherRuntime === undefined && !isInstalledJavaScript(url);
  const tsconfig = compiles ? await (typeScript ??= enableTypeScript(url, from)) : undefined;
  try {
    return await import(url);
  } catch (cause) {
    const advice =
      runtimeAdvice(cause) ?? (compiles ? await adviceFor(cause, url, tsconfig, from) : undefined);
    if (advice === undefined) throw cause;
    const { code } = (cause ?? {}) as NodeJS.ErrnoException;
    throw Object.assign(new Error(`${reasonOf(cause)}; ${advice}`, { cause }), { code });
  }
}

async function adviceFor(
  error: unknown,
  url: string,
  tsconfig: string | undefined,
  from: string,
): Promise<string | undefined> {
  // The compiler's errors have no code.
  const reason = reasonOf(error);
  if (reason.includes("Top-level await") && reason.includes('"cjs"'))
    return 'end the name of that file with .mts, or set "type": "module" in package.json';
  const urls = [url, ...importers].filter(isOwnFile);
  const files = urls.map((each) => fileURLToPath(each));
  return await tsconfigAdvice(tsconfig, files, () => loadTsconfigReader(from));
}

function isOwnFile(url: string): boolean {
  return url.startsWith("file:") && !url.includes("/node_modules/");
}

/**
 * Returns the URL that `import(name)` would load in a module at `parent`.
 *
 * @throws Error With code `ERR_MODULE_NOT_FOUND` if the package is not installed there.
 */
export function resolvePackage(name: string, parent: string, from: string): string {
  if (otherRuntime !== undefined) return otherRuntime.resolve(name, parent);
  installHooks(from);
  return import.meta.resolve(RESOLVE_FROM + encodeURIComponent(JSON.stringify([name, parent])));
}

/** Starting the compiler costs time that a published package does not need. */
function isInstalledJavaScript(url: string): boolean {
  return url.includes("/node_modules/") && /\.[cm]?js$/.test(url);
}

async function enableTypeScript(module: string, from: string): Promise<string | undefined> {
  const tsconfig = isOwnFile(module)
    ? await betterTsconfig(fileURLToPath(module), () => loadTsconfigReader(from))
    : undefined;
  // Both loaders: outside a package of type "module", Node may load a file as CommonJS.
  const urls = ["tsx/cjs/api", "tsx/esm/api"].map((api) => resolvePackage(api, from, from));
  const loaders: readonly Loader[] = await Promise.all(urls.map((url) => import(url)));
  if (tsconfig === undefined) return register(loaders, undefined);
  const reader = await loadTsconfigReader(from);
  const reduced = reader && withoutTypeAliases(reader, tsconfig, fileURLToPath(module));
  if (reduced === undefined) return register(loaders, tsconfig);
  // tsx takes its settings only from a file, which it reads at once.
  let directory: string;
  try {
    directory = mkdtempSync(join(tmpdir(), "engenho-tsconfig-"));
  } catch {
    // The filesystem may be read-only. If the module needs its tsconfig, its error says so.
    return register(loaders, undefined);
  }
  try {
    writeFileSync(join(directory, "tsconfig.json"), JSON.stringify(reduced));
    register(loaders, join(directory, "tsconfig.json"));
    return tsconfig;
  } finally {
    rmSync(directory, { recursive: true });
  }
}

interface Loader {
  register(options: object): unknown;
}

/** Returns the tsconfig that applies. */
function register(loaders: readonly Loader[], tsconfig: string | undefined): string | undefined {
  // The CommonJS loader has no such option. The programs that a plugin starts must not inherit it.
  if (tsconfig !== undefined) process.env["TSX_TSCONFIG_PATH"] = tsconfig;
  for (const loader of loaders) loader.register({ tsconfig });
  if (tsconfig !== undefined) delete process.env["TSX_TSCONFIG_PATH"];
  return tsconfig ?? defaultTsconfig();
}

async function loadTsconfigReader(from: string): Promise<TsconfigReader | undefined> {
  try {
    return (await import(resolvePackage("get-tsconfig", from, from))) as TsconfigReader;
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

function installHooks(from: string): void {
  if (hasHooks) return;
  // A named import would keep this module from loading where the function is missing.
  nodeModule.registerHooks({ resolve: createResolveHook(from) });
  hasHooks = true;
}

function createResolveHook(from: string): ResolveHookSync {
  const require = createRequire(from);
  let isFallingBack = false;

  /** Node calls the hook for `require.resolve` too, hence the flag. */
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
    if (/\.[cm]?tsx?$/.test(context.parentURL ?? "")) importers.add(context.parentURL as string);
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
