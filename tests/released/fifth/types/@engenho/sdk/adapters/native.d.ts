/** The native format: a CBOR envelope that holds an explicit reference and a payload. */
import type { FormatAdapter } from "./format-adapter.ts";
/** The adapter for native envelopes. It reads the reference and treats the payload as opaque. */
export declare const nativeAdapter: FormatAdapter;
//# sourceMappingURL=native.d.ts.map