/**
 * Backends written without createBackend. The suite allows what the specification allows, and finds
 * the rest.
 */

import {
  BackendError,
  createInMemoryBackend,
  decodeEnvelope,
  encodeEnvelope,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { Fixtures } from "../src/checks/fixtures/fixtures.ts";
import { requirements } from "../src/index.ts";
import { malformedManifests } from "../src/requirements/core/malformed-manifests.ts";
import type { Subject } from "../src/subject/subject.ts";
import { expectFailure } from "./support/expect-failure.ts";
import { runAll } from "./support/fake-backend.ts";

/** The members that replace those of a correct backend. */
type Parts = (correct: StoreBackend) => Partial<StoreBackend>;

const formatPairs = [["json", "native"] as const, ["yaml", "native"] as const];

function subject(formats: readonly string[] | undefined, parts: Parts = () => ({})): Subject {
  const capabilities = formats === undefined ? {} : { formats };
  return {
    name: "whole",
    open: async () => {
      const correct = await createInMemoryBackend({ capabilities });
      return wrapBackend(correct, parts(correct));
    },
  };
}

async function statusOf(id: string, whole: Subject): Promise<string | undefined> {
  const chosen = requirements.filter((each) => each.id === id);
  return (await runAll(chosen, whole)).requirements[0]?.status;
}

test("CORE-090 leaves open which of two faults is found first", async () => {
  const bodiesFirst: Parts = (correct) => ({
    apply: async (format, body, options) => {
      if (body instanceof Uint8Array && typeof format === "string") {
        await using another = await createInMemoryBackend();
        await another.apply(format, body);
      }
      return correct.apply(format, body, options);
    },
    delete: async (ref, options) => {
      await correct.get(ref, "native");
      return correct.delete(ref, options);
    },
  });
  expect(await statusOf("CORE-090", subject(undefined, bodiesFirst))).toBe("passed");
});

test.each(formatPairs)(
  "CORE-066 finds a backend of %s and %s that recognises nothing",
  async (...formats) => {
    const blind: Parts = (correct) => ({
      get: async (ref, format, options) => {
        const envelope = decodeEnvelope((await correct.get(ref, "native", options)).body);
        if (format === "native" || envelope.format !== undefined)
          return correct.get(ref, format, options);
        throw new BackendError("unsupported_format", "it is opaque", {
          verb: "get",
          backend: correct.name,
        });
      },
    });
    expect(await statusOf("CORE-066", subject(formats))).toBe("passed");
    await expectFailure(requirements, "CORE-066", /it is opaque/, subject(formats, blind));
  },
);

test.each(formatPairs)(
  "CORE-067 finds a backend of %s and %s that takes any payload for a manifest",
  async (...formats) => {
    expect(await statusOf("CORE-067", subject(formats))).toBe("passed");
    await expectFailure(
      requirements,
      "CORE-067",
      /expected a rejection/,
      subject(formats, labelling(formats[0])),
    );
  },
);

test.each(formatPairs)(
  "CORE-074 finds a list of %s and %s that mislabels opaque payloads",
  async (...formats) => {
    expect(await statusOf("CORE-074", subject(formats))).toBe("passed");
    await expectFailure(
      requirements,
      "CORE-074",
      /^list .*format: expected "native"/,
      subject(formats, labelling(formats[0])),
    );
  },
);

/** Treats every payload without a `format` as being in this format. */
function labelling(format: string): Parts {
  return (correct) => ({
    apply: (requested, body, options) => {
      if (requested !== "native") return correct.apply(requested, body, options);
      const { ref, format: own = format, payload } = decodeEnvelope(body);
      return correct.apply("native", encodeEnvelope({ ref, format: own, payload }), options);
    },
  });
}

test.each([
  "no apiVersion",
  "a duplicate key deep inside",
  "200 nested arrays",
  "a List",
  "another group in its kind",
  "an apiVersion of three parts",
])("CORE-049 finds a backend that takes JSON with %s", async (what) => {
  const malformed = malformedManifests().find(
    (each) => each.format === "json" && each.what === what,
  );
  const taking: Parts = (correct) => ({
    apply: (format, body, options) => {
      const isTaken = malformed !== undefined && Buffer.compare(body, malformed.body) === 0;
      if (format !== "json" || !isTaken) return correct.apply(format, body, options);
      const { ref } = new Fixtures(correct.capabilities).manifest({ name: "taken" });
      return correct.apply("native", encodeEnvelope({ ref, format, payload: body }), options);
    },
  });
  const message = new RegExp(`${what} as json: .* resolved`);
  await expectFailure(requirements, "CORE-049", message, subject(undefined, taking));
});
