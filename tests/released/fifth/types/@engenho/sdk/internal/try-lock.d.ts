/** Kernel file locks, from the native addon fs-native-extensions. It is loaded on first use. */
/**
 * Locks an open file until its descriptor is closed. Returns false if another descriptor holds it.
 *
 * @param from The `import.meta.url` of the caller, whose package must depend on the addon.
 * @throws BackendError `unsupported` if the addon does not load. Otherwise the system error.
 */
export declare function tryLock(descriptor: number, from: string, options?: {
    readonly shared: boolean;
}): boolean;
//# sourceMappingURL=try-lock.d.ts.map