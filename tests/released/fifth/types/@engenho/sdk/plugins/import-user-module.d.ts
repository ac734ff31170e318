/** Imports a user's subject or plugin, in TypeScript or JavaScript, without a build step. */
/**
 * Imports a module of the user's. If the user's project has no `@engenho/…` package that the module
 * imports, the command's own copy is used. TypeScript stays enabled afterwards, because the module
 * may import more files later.
 *
 * @param url The `file:` URL of the module.
 * @param from The `import.meta.url` of a module of the command. The command's package must depend
 *   on tsx.
 */
export declare function importUserModule(url: string, from: string): Promise<Record<string, unknown>>;
/**
 * Returns the URL that `import(name)` would load in a module at `parent`.
 *
 * @throws Error With code `ERR_MODULE_NOT_FOUND` if the package is not installed there.
 */
export declare function resolvePackage(name: string, parent: string, from: string): string;
/** Whether an import or a require failed because nothing is installed under that name. */
export declare function isNotFound(error: unknown): boolean;
//# sourceMappingURL=import-user-module.d.ts.map