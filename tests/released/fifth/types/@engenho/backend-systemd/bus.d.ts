/**
 * Calls systemd over D-Bus, and reconnects when the connection is lost. No other module imports the
 * D-Bus library.
 */
/** One method call. */
interface BusCall {
    readonly path: string;
    readonly interface: string;
    readonly member: string;
    /** The types of the body in D-Bus notation, such as `ss`. */
    readonly signature: string;
    readonly body: unknown[];
}
/** A connection to systemd on one bus. */
export declare class Bus {
    #private;
    constructor(socket: string);
    /**
     * Returns the first value of the reply. A call may be sent twice if the connection is lost.
     *
     * @throws Error With systemd's error name, such as `….NoSuchUnit`. BackendError
     *   `permission_denied`, `timeout`, or `unavailable` if there is no bus.
     */
    call<Reply>(call: BusCall): Promise<Reply>;
    /** Closes the connection permanently. Calls in flight do not reconnect. */
    close(): void;
}
export {};
//# sourceMappingURL=bus.d.ts.map