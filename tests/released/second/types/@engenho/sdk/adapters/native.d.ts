/** The envelope as a format of its own: a body that says its reference itself. */
import type { FormatAdapter } from "./format-adapter.ts";
/** Reads the reference in a CBOR envelope. What the payload is, is nobody's business here: no translation. */
export declare const nativeAdapter: FormatAdapter;
//# sourceMappingURL=native.d.ts.map