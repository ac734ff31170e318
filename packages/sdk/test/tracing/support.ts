/** Shared helpers for the tracing tests: manifests that contain a secret, and subscribers. */

import { onTestFinished } from "vitest";
import { createInMemoryBackend, type ResourceRef, type StoreBackend } from "../../src/index.ts";
import {
  followVerbs,
  followWatches,
  traceBackend,
  type VerbContext,
  type WatchEndMessage,
  type WatchEventMessage,
} from "../../src/tracing/index.ts";

/** A value that must never appear in a message. */
export const secret = "hunter2";

export function secretManifest(name: string, value = secret): Uint8Array {
  const lines = [
    "apiVersion: v1",
    "kind: Secret",
    `metadata: { name: ${name}, namespace: shop }`,
    `stringData: { password: ${value} }`,
  ];
  return new TextEncoder().encode(`${lines.join("\n")}\n`);
}

export function secretRef(name: string): ResourceRef {
  return { kind: "Secret", name, namespace: "shop" };
}

/** A traced in-memory backend, closed with the test. */
export async function openTraced(name = "in-memory"): Promise<StoreBackend> {
  const backend = await createInMemoryBackend({ name });
  onTestFinished(() => backend.close());
  return traceBackend(backend);
}

/** Collects the contexts of settled calls until the test ends. */
export function recordCalls(): VerbContext[] {
  const contexts: VerbContext[] = [];
  onTestFinished(followVerbs({ asyncEnd: (context) => void contexts.push(context) }));
  return contexts;
}

/** Collects watch messages until the test ends. */
export function recordWatches(): {
  readonly events: WatchEventMessage[];
  readonly ends: WatchEndMessage[];
} {
  const events: WatchEventMessage[] = [];
  const ends: WatchEndMessage[] = [];
  onTestFinished(
    followWatches({
      event: (message) => void events.push(message),
      end: (message) => void ends.push(message),
    }),
  );
  return { events, ends };
}
