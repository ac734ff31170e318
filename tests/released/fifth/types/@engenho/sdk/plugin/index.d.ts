/** What a backend package needs to be a plugin. */
export type * from "./backend-plugin.ts";
export { invalidAddress } from "./invalid-address.ts";
export { parameter, type ParameterType, type ParameterTypes } from "./parameter-types.ts";
export { parseAddress, type ParsedAddress } from "./parse-address.ts";
export { redactAddress, redactMessage } from "./redact-address.ts";
//# sourceMappingURL=index.d.ts.map