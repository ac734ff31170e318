/** The Protocol Buffers codec of backend-raft and etcd-face. */
export { binaryText, bool, bytes, bytesInPieces, bytesView, int64, integer, type Kind, text, } from "./kinds.ts";
export type { Reader, Writer } from "./wire.ts";
export { type Field, field, message, nested, repeated, repeatedText } from "./message.ts";
//# sourceMappingURL=index.d.ts.map