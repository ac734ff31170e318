/**
 * Its first format is a custom one that is never translated. Of the built-in formats it accepts
 * only YAML.
 *
 * Why this is correct: an adapter may add a format, and a format without a parser and a printer has
 * no translation.
 */

import { defineSubject } from "@engenho/conformance";
import {
  BackendError,
  createInMemoryBackend,
  type FormatAdapter,
  type ResourceRef,
} from "@engenho/sdk";

/** One line each for the kind, the name and the namespace, followed by arbitrary content. */
const lines: FormatAdapter = {
  name: "lines",
  format: "text/x-lines; charset=utf-8",
  reference(body): ResourceRef {
    const [kind = "", name = "", namespace = ""] = new TextDecoder().decode(body).split("\n");
    if (kind === "" || name === "")
      throw new BackendError("invalid_manifest", "the first two lines are the kind and the name");
    return namespace === "" ? { kind, name } : { kind, name, namespace };
  },
};

export default defineSubject({
  name: "a format of its own",
  open: () =>
    createInMemoryBackend({
      adapters: [lines],
      capabilities: { formats: [lines.format, "yaml"] },
    }),
});
