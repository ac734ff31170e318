/** Opens stores by their addresses, as the command `engenho` does. */
export { openStore } from "./open-store.ts";
export type { OpenOptions } from "./store-address.ts";
//# sourceMappingURL=index.d.ts.map