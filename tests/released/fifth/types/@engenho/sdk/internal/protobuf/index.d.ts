/** The Protocol Buffers codec of backend-raft and both faces. */
export { binaryText, bool, bytes, bytesInPieces, bytesView, int64, integer, type Kind, text, } from "./kinds.ts";
export { Reader, wireTypes, type Writer } from "./wire.ts";
export { type Field, field, message, nested, repeated, repeatedText } from "./message.ts";
//# sourceMappingURL=index.d.ts.map