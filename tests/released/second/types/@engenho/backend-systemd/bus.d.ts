/** Calls over D-Bus, with a new connection where one was lost. No other module knows the library. */
/** One call of a method. `signature` has the types of the body, as D-Bus writes them: `ss`. */
type BusCall = Record<"path" | "interface" | "member" | "signature", string> & {
    body: unknown[];
};
/** Speaks to systemd on one bus. */
export declare class Bus {
    #private;
    constructor(socket: string);
    /**
     * The first value of the answer. A call may be sent twice where the connection was lost meanwhile.
     *
     * @throws Error with the name that systemd gives (`….NoSuchUnit`); BackendError `permission_denied`, `timeout`, and
     * `unavailable` where there is no bus.
     */
    call<Answer>(call: BusCall): Promise<Answer>;
    /** For good: what is still under way connects no more. */
    close(): void;
}
export {};
//# sourceMappingURL=bus.d.ts.map