/** Checks the address that a server tells its clients. */
/** Whether a host stands for every address of the machine, as `0.0.0.0` and `::` do. */
export declare function isWildcardHost(host: string): boolean;
/** Whether the text is `scheme://host:port`, with a host that clients can connect to. */
export declare function isServerUrl(text: string, scheme: "http" | "https"): boolean;
//# sourceMappingURL=server-url.d.ts.map