/** Mutants with wrong or incomplete errors. */

import { isUtf8 } from "node:buffer";
import { BackendError, encodeEnvelope } from "@engenho/sdk";
import { type Bug, inMemory } from "../subjects/bug.ts";
import type { Mutant } from "../mutant.ts";
import { onRejection } from "../subjects/on-rejection.ts";

export const errorMutants: readonly Mutant[] = [
  {
    id: "manifest-taken-unparsed",
    title: "accepts JSON without parsing all of it",
    breaks: ["CORE-049"],
    make: inMemory(
      onRejection(
        "apply",
        "invalid_manifest",
        async ({ error, inner, reached, args: [format, body] }) => {
          if (format !== "json") throw error;
          const name = /"name":"(\w+)"/.exec(new TextDecoder().decode(body))?.[1];
          if (name === undefined) throw error;
          reached();
          const ref = { kind: "ConfigMap", name };
          return inner.apply("native", encodeEnvelope({ ref, format, payload: body }));
        },
      ),
    ),
  },
  {
    id: "json-decoded-leniently",
    title: "replaces the bytes of a JSON manifest that are not UTF-8",
    breaks: ["CORE-049"],
    says: /bytes that are not UTF-8 as json/,
    make: inMemory(
      onRejection(
        "apply",
        "invalid_manifest",
        async ({ error, inner, reached, args: [format, body] }) => {
          if (format !== "json" || isUtf8(body)) throw error;
          reached();
          return inner.apply(format, new TextEncoder().encode(new TextDecoder().decode(body)));
        },
      ),
    ),
  },
  {
    id: "json-metadata-unchecked",
    title: "throws a TypeError for a JSON manifest without metadata",
    breaks: ["CORE-049"],
    says: /no metadata as json/,
    make: inMemory(tripsOver("json", '"kind":"ConfigMap"}')),
  },
  {
    id: "json-namespace-unchecked",
    title: "throws a TypeError for a JSON manifest whose namespace is not a string",
    breaks: ["CORE-049"],
    says: /a list as its namespace as json/,
    make: inMemory(tripsOver("json", '"namespace":[')),
  },
  {
    id: "envelope-kind-unchecked",
    title: "throws a TypeError for an envelope whose kind is not text",
    breaks: ["CORE-068"],
    says: /a number as its kind/,
    make: inMemory(tripsOver("native", "kind\u0001")),
  },
  {
    id: "buffer-limit-rounded",
    title: "accepts a bufferLimit that is not an integer",
    breaks: ["CORE-090"],
    says: /1.5 as bufferLimit/,
    make: inMemory((inner, reached) => ({
      watch: (kind, namespace, format, options) => {
        const limit = options?.bufferLimit;
        if (typeof limit !== "number" || Number.isInteger(limit))
          return inner.watch(kind, namespace, format, options);
        reached();
        return inner.watch(kind, namespace, format, { ...options, bufferLimit: Math.ceil(limit) });
      },
    })),
  },
  {
    id: "errors-thrown-synchronously",
    title: "throws synchronously on an invalid argument",
    breaks: ["CORE-090"],
    make: inMemory((inner, reached) => ({
      get: (ref, format, options) => {
        if (ref === undefined) reached();
        return inner.get({ ...ref, kind: ref.kind }, format, options);
      },
    })),
  },
  {
    id: "arguments-coerced",
    title: "ignores an ifRevision that is a number",
    breaks: ["CORE-090"],
    says: /a number as ifRevision should reject with a TypeError/,
    make: inMemory((inner, reached) => ({
      apply: (format, body, options) => {
        if (typeof options?.ifRevision !== "number") return inner.apply(format, body, options);
        reached();
        return inner.apply(format, body);
      },
    })),
  },
  {
    id: "errors-of-another-class",
    title: "rejects a delete with a plain Error",
    breaks: [
      "CORE-091",
      "CORE-004",
      "CORE-009",
      "CORE-035",
      "CORE-055",
      "CORE-056",
      "CORE-060",
      "CORE-080",
      "CORE-082",
      "CORE-110",
      "CORE-112",
      "CONC-004",
    ],
    mayFail: ["CONC-001", "CONC-005", "CONC-009", "SNAP-015"],
    make: inMemory((inner, reached) => ({
      delete: async (ref, options) => {
        try {
          await inner.delete(ref, options);
        } catch (cause) {
          if (!BackendError.is(cause)) throw cause;
          reached();
          throw new Error("delete failed", { cause });
        }
      },
    })),
  },
  {
    id: "errors-without-outcome",
    title: "omits the outcome and the backend from a delete's errors",
    breaks: ["CORE-091", "CORE-056", "CORE-060", "CONC-005"],
    make: inMemory((inner, reached) => ({
      delete: async (ref, options) => {
        try {
          await inner.delete(ref, options);
        } catch (error) {
          if (!BackendError.is(error)) throw error;
          reached();
          throw new BackendError(error.code, error.reason, { ref, field: error.field });
        }
      },
    })),
  },
  {
    id: "errors-name-another-backend",
    title: "names a backend in its errors that neither its name nor its diagnostics have",
    breaks: ["CORE-091", "CORE-060"],
    make: inMemory((inner, reached) => ({
      name: "outer",
      diagnostics() {
        reached();
        return { ...inner.diagnostics(), backend: "outer" };
      },
    })),
  },
  {
    id: "errors-quote-values",
    title: "quotes an invalid manifest in the error message",
    breaks: ["CORE-092"],
    make: inMemory(
      onRejection("apply", "invalid_manifest", async ({ error, reached, args: [, body] }) => {
        reached();
        const { reason, backend, verb, field, outcome } = error;
        const text = new TextDecoder().decode(body).slice(0, 200);
        const details = { backend, verb, field, outcome };
        throw new BackendError("invalid_manifest", `${reason} in ${text}`, details);
      }),
    ),
  },
  {
    id: "errors-bad-manifest-is-format",
    title: "reports an invalid manifest as unsupported_format",
    breaks: ["CORE-093", "CORE-039", "CORE-049", "CORE-050", "CORE-068"],
    make: inMemory(
      onRejection("apply", "invalid_manifest", async ({ error, reached }) => {
        reached();
        const { reason, backend, verb, field, outcome } = error;
        const details = { backend, verb, field, outcome };
        throw new BackendError("unsupported_format", reason, details);
      }),
    ),
  },
];

/** Fails as a parser without a type check does, for an invalid body that contains this text. */
function tripsOver(laxFormat: string, text: string): Bug {
  return onRejection(
    "apply",
    "invalid_manifest",
    async ({ error, reached, args: [format, body] }) => {
      if (format !== laxFormat || !Buffer.from(body).includes(text)) throw error;
      reached();
      throw new TypeError("the value has no such property");
    },
  );
}
