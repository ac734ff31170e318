/** The error of a face that cannot open its port. */
import { BackendError } from "../contract/index.ts";
/** Translates the error of a server's `listen`. */
export declare function listenError(cause: NodeJS.ErrnoException, port: number, host: string): BackendError;
//# sourceMappingURL=listen-error.d.ts.map