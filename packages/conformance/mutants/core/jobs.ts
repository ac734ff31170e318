/** Mutants that mishandle Nomad jobs in HCL. */

import {
  BackendError,
  nomadHcl,
  type Resource,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { distorting } from "../subjects/watch-bug.ts";

type Make = Mutant["make"];

export const jobMutants: readonly Mutant[] = [
  {
    id: "job-named-by-label",
    title: "names a job by its label even if it has an id",
    breaks: ["CORE-038"],
    says: /apply of .*identified.*"identified", got "display"/,
    make: reading((ref, text) => ({ ...ref, name: /^job "(.*?)"/m.exec(text)?.[1] ?? ref.name })),
  },
  {
    id: "job-nested-namespace",
    title: "uses a nested block's namespace as the job's",
    breaks: ["CORE-038"],
    says: /apply of .*nested/,
    make: reading((ref, text) => {
      const namespace = /^ {3,}namespace = "([\w-]+)"/m.exec(text)?.[1];
      return namespace === undefined ? ref : { ...ref, namespace };
    }),
  },
  {
    id: "job-namespace-not-evaluated",
    title: "ignores a job's namespace if it is an expression",
    breaks: ["CORE-039"],
    says: /apply of a job with namespace = var\.place: expected a rejection with "invalid_manifest"/,
    make: evaluating("namespace"),
  },
  {
    id: "job-id-not-evaluated",
    title: "ignores a job's id if it is an expression",
    breaks: ["CORE-039"],
    says: /apply of a job with id = var\.place: expected a rejection with "invalid_manifest"/,
    make: evaluating("id"),
  },
  {
    id: "job-relabelled",
    title: "returns a job in HCL labelled with whatever format was requested",
    breaks: ["CORE-063"],
    says: /get Job .*: expected a rejection/,
    make: inMemory((inner, reached) => ({
      get: async (ref, format, options) => {
        try {
          return await inner.get(ref, format, options);
        } catch (error) {
          const job = await inner.get(ref, "hcl", options).catch(() => undefined);
          if (job === undefined || !BackendError.is(error, "unsupported_format")) throw error;
          reached();
          return { ...job, format };
        }
      },
    })),
  },
  {
    id: "job-listed-as-native",
    title: "lists an untranslatable job as native instead of HCL",
    breaks: ["CORE-074"],
    says: /list Job .*format: expected "hcl"/,
    make: inMemory((inner, reached) => ({
      list: async (kind, namespace, format, options) => {
        const { items, cursor } = await inner.list(kind, namespace, format, options);
        const all = items.map((item) => inNative(inner, format, item, reached));
        return { items: await Promise.all(all), cursor };
      },
    })),
  },
  {
    id: "job-watched-as-native",
    title: "delivers an untranslatable job as native instead of HCL",
    breaks: ["WATCH-008"],
    says: /format: expected "hcl", got "native"/,
    make: inMemory((inner, reached) => ({
      watch: async (kind, namespace, format, options) => {
        const distorted = distorting(async function* (events) {
          for await (const event of events) {
            if (event.type !== "added") yield event;
            else
              yield { ...event, resource: await inNative(inner, format, event.resource, reached) };
          }
        });
        const watch = distorted(inner, reached).watch ?? inner.watch;
        return watch(kind, namespace, format, options);
      },
    })),
  },
  {
    id: "job-line-ends",
    title: "converts a job's line endings",
    breaks: ["CORE-069"],
    says: /get of a job in HCL: the bytes differ/,
    make: inMemory((inner, reached) => ({
      get: async (...args) => withLineFeeds(await inner.get(...args), reached),
      list: async (...args) => {
        const { items, cursor } = await inner.list(...args);
        return { items: items.map((item) => withLineFeeds(item, reached)), cursor };
      },
    })),
  },
];

/**
 * Returns the envelope instead if the resource is a job in HCL that was requested in another
 * format.
 */
async function inNative(
  inner: StoreBackend,
  requested: string,
  resource: Resource,
  reached: Reached,
): Promise<Resource> {
  if (resource.format === requested || resource.format !== "hcl") return resource;
  reached();
  return inner.get(resource.ref, "native");
}

/** A backend that alters the reference that it reads from a job. */
function reading(change: (ref: ResourceRef, text: string) => ResourceRef): Make {
  return withReference((body, reached) => {
    const ref = nomadHcl.reference(body);
    const changed = change(ref, new TextDecoder().decode(body));
    if (changed.name !== ref.name || changed.namespace !== ref.namespace) reached();
    return changed;
  });
}

/** A backend that ignores this argument if it is not a plain string. */
function evaluating(argument: string): Make {
  const isExpression = new RegExp(`^ *${argument} = (?:[^"\\n].*|.*[$%]\\{.*|.* [?] .*)$`, "m");
  return withReference((body, reached) => {
    const text = new TextDecoder().decode(body);
    if (!isExpression.test(text)) return nomadHcl.reference(body);
    reached();
    return nomadHcl.reference(new TextEncoder().encode(text.replace(isExpression, "")));
  });
}

function withReference(reference: (body: Uint8Array, reached: Reached) => ResourceRef): Make {
  return (reached) => {
    const adapter = { ...nomadHcl, reference: (body: Uint8Array) => reference(body, reached) };
    return inMemory(() => ({}), { adapters: [adapter] })(reached);
  };
}

function withLineFeeds(resource: Resource, reached: Reached): Resource {
  if (resource.format !== "hcl") return resource;
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(resource.body);
  if (text.includes("\r\n")) reached();
  return { ...resource, body: new TextEncoder().encode(text.replaceAll("\r\n", "\n")) };
}
