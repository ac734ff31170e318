/** Maps the scheme of an address to its plugin. */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { BackendError } from "../contract/index.ts";
import { type BackendPlugin, invalidAddress, type StoreLocation } from "../plugin/index.ts";
import { guardedLocation } from "./guarded-location.ts";
import { installedSchemes, isInstalled } from "./installed-packages.ts";
import { loadPlugin, type PluginOrigin } from "./load-plugin.ts";
import { mistakeIn } from "./mistyped-address.ts";
import { namedBackends } from "./named-backends.ts";
import { findProgram, programSchemes } from "./program-plugin.ts";
import {
  builtInPackages,
  fallbackPackages,
  isSchemeName,
  packagePrefix,
  pathScheme,
  schemeOf,
} from "./schemes.ts";

/** Where a {@link PluginRegistry} looks for plugins. */
export interface PluginRegistryOptions {
  /**
   * The `import.meta.url` of a module of the command. Installed packages are resolved from there.
   */
  readonly from: string;
  /**
   * The values of `--backend`, each `scheme=module`. Paths are relative to the working directory.
   * Default: none.
   */
  readonly backends?: readonly string[] | undefined;
  /** Supplies `ENGENHO_BACKENDS`, and is passed to plugins. Default: `process.env`. */
  readonly environment?: Record<string, string | undefined> | undefined;
  /** The directory that relative paths in addresses start from. Default: the working directory. */
  readonly base?: string | undefined;
  /**
   * Plugins that the command imports itself, by the name of their built-in package. They work in a
   * bundle too. A function is called when its plugin is needed.
   */
  readonly imported?: Readonly<Record<string, BackendPlugin | (() => Promise<BackendPlugin>)>>;
}

/** An address that a plugin has accepted. */
export interface ResolvedAddress {
  /** The scheme without its colon; `dir` for a plain path. */
  readonly scheme: string;
  /** The plugin of the scheme. */
  readonly plugin: BackendPlugin;
  /** Where the plugin comes from. */
  readonly origin: PluginOrigin;
  /** The store. Errors of its `open` do not contain the address's secrets. */
  readonly location: StoreLocation;
}

/** A scheme, and whether it can be used. */
export interface SchemeStatus {
  /** The scheme without its colon. */
  readonly scheme: string;
  /** Where its plugin comes from. */
  readonly origin: PluginOrigin;
  /**
   * The plugin, if it loaded. Absent without an {@link error} if a built-in package is not
   * installed.
   */
  readonly plugin?: BackendPlugin;
  /** Why the plugin did not load. */
  readonly error?: BackendError;
}

/**
 * Finds plugins, in this order: `--backend`, `ENGENHO_BACKENDS`, the built-in schemes, an installed
 * package `engenho-backend-<scheme>`, and a driver program of that name on PATH. The built-in
 * `postgres:` comes last. An address never names code, and nothing is ever installed.
 *
 * @example
 * const registry = new PluginRegistry({ from: import.meta.url });
 * const { location } = await registry.resolve("redis://localhost/shop");
 * await using store = await location.open({ create: true, defaultNamespace: "default" });
 */
export class PluginRegistry {
  /** A relative path would mean another file once a plugin has changed the working directory. */
  readonly #loaded = new Map<string, BackendPlugin>();
  readonly #options: PluginRegistryOptions;
  readonly #environment: Record<string, string | undefined>;
  readonly #named: ReadonlyMap<string, PluginOrigin>;

  /**
   * Reads the named backends, and loads none of them.
   *
   * @throws BackendError `invalid_reference` for an entry that is not `scheme=module`.
   */
  constructor(options: PluginRegistryOptions) {
    this.#options = options;
    this.#environment = options.environment ?? process.env;
    this.#named = namedBackends(options.backends ?? [], this.#environment["ENGENHO_BACKENDS"]);
  }

  /**
   * Loads the plugin for an address and has it parse the address. Opens nothing.
   *
   * @param base Overrides the option of the same name.
   * @throws BackendError `invalid_reference` for a malformed address or an unknown scheme, and
   *   `unsupported` for a plugin that cannot be loaded.
   */
  async resolve(address: string, base?: string): Promise<ResolvedAddress> {
    const directory = resolve(base ?? this.#options.base ?? ".");
    const { scheme, origin, text } = this.#route(address, directory);
    if (this.#isMissing(origin)) {
      const reason = `${scheme}: needs the package ${origin.module}: install it where this command is installed`;
      throw new BackendError("unsupported", reason, { verb: "open" });
    }
    const plugin = await this.#load(origin);
    const context = { base: directory, environment: this.#environment };
    const location = guardedLocation(plugin, origin, text, context);
    return { scheme, plugin, origin, location };
  }

  /** Loads the plugin of every known scheme, and reports the result for each. */
  async schemes(): Promise<readonly SchemeStatus[]> {
    const statuses: SchemeStatus[] = [];
    for (const scheme of this.#schemeNames()) {
      const origin = this.#originOf(scheme);
      if (origin !== undefined) statuses.push(await this.#statusOf(scheme, origin));
    }
    return statuses;
  }

  async #statusOf(scheme: string, origin: PluginOrigin): Promise<SchemeStatus> {
    if (this.#isMissing(origin)) return { scheme, origin };
    try {
      return { scheme, origin, plugin: await this.#load(origin) };
    } catch (error) {
      return { scheme, origin, error: BackendError.from(error) };
    }
  }

  /** Chooses the scheme, and the text that its plugin receives. */
  #route(address: string, base: string): { scheme: string; origin: PluginOrigin; text: string } {
    if (address === "") throw invalidAddress("the address is empty: give a path or scheme:…");
    const scheme = schemeOf(address);
    const origin = scheme === undefined ? undefined : this.#originOf(scheme);
    if (scheme !== undefined && origin !== undefined) return { scheme, origin, text: address };

    const path = resolve(base, address);
    if (!existsSync(path)) {
      const mistake = mistakeIn(address, (word) => this.#originOf(word) !== undefined);
      const isHostAndPort = /^[^:]+:\d+(?:\/|$)/.test(address);
      if (scheme !== undefined) throw invalidAddress(this.#unknownScheme(scheme, isHostAndPort));
      if (mistake !== undefined) throw invalidAddress(mistake);
    }
    const module = builtInPackages.get(pathScheme) ?? "";
    return { scheme: pathScheme, origin: { source: "built-in", module }, text: path };
  }

  /**
   * Does not suggest `npm install`, because anyone can register a package under a mistyped name.
   */
  #unknownScheme(scheme: string, isHostAndPort: boolean): string {
    const known = this.#schemeNames().map((name) => `${name}:`);
    const advice = isHostAndPort
      ? "if this is a host and port, put a scheme such as http:// before it"
      : `for a backend of your own, add --backend ${scheme}=MODULE`;
    return `unknown scheme ${scheme}: (known: ${known.join(" ")}); ${advice}`;
  }

  #schemeNames(): readonly string[] {
    const installed = installedSchemes(this.#options.from);
    const programs = programSchemes(this.#environment["PATH"]);
    return [
      ...new Set([
        ...builtInPackages.keys(),
        ...fallbackPackages.keys(),
        ...this.#named.keys(),
        ...installed,
        ...programs,
      ]),
    ];
  }

  #originOf(scheme: string): PluginOrigin | undefined {
    const named = this.#named.get(scheme);
    if (named !== undefined) return named;
    const builtIn = builtInPackages.get(scheme);
    if (builtIn !== undefined) return { source: "built-in", module: builtIn };
    const module = packagePrefix + scheme;
    if (!isSchemeName(scheme)) return undefined;
    if (isInstalled(module, this.#options.from)) return { source: "installed", module };
    const program = findProgram(scheme, this.#environment["PATH"]);
    if (program !== undefined) return { source: "PATH", module: program };
    const fallback = fallbackPackages.get(scheme);
    return fallback === undefined ? undefined : { source: "built-in", module: fallback };
  }

  #isMissing(origin: PluginOrigin): boolean {
    if (origin.source !== "built-in" || this.#imported(origin) !== undefined) return false;
    return !isInstalled(origin.module, this.#options.from);
  }

  #imported({
    source,
    module,
  }: PluginOrigin): BackendPlugin | (() => Promise<BackendPlugin>) | undefined {
    return source === "built-in" ? this.#options.imported?.[module] : undefined;
  }

  async #load(origin: PluginOrigin): Promise<BackendPlugin> {
    const imported = this.#imported(origin);
    if (typeof imported === "function") return imported();
    if (imported !== undefined) return imported;
    const key = `${origin.source} ${origin.module}`;
    const plugin = this.#loaded.get(key) ?? (await loadPlugin(origin, this.#options.from));
    this.#loaded.set(key, plugin);
    return plugin;
  }
}
