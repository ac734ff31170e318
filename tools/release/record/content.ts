/** What the recorded stores hold. */

import type { StoreBackend } from "@engenho/sdk";

export function manifestOf(kind: string, name: string, data?: object): Buffer {
  const metadata = { name, namespace: "shop" };
  return Buffer.from(JSON.stringify({ apiVersion: "v1", kind, metadata, data }));
}

/** Creates, replaces and deletes resources. Every store gets the Secret `shop/a`. */
export async function fill(store: StoreBackend): Promise<void> {
  for (const kind of ["Event", "Secret", "ConfigMap", "Pod"])
    for (const name of ["a", "b"]) await store.apply("json", manifestOf(kind, name));
  await store.apply("json", manifestOf("ConfigMap", "b", { text: "é".repeat(10_000) }));
  await store.delete({ kind: "Pod", namespace: "shop", name: "b" });
}

/** Returns it in base64. */
export async function snapshotOf(store: StoreBackend): Promise<string> {
  return Buffer.from(await store.snapshot()).toString("base64");
}
