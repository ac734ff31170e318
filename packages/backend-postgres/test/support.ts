/** Servers, stores and manifests for the tests. */

import { createPostgresBackend } from "@engenho/backend-postgres";
import type { ApplyResult, ResourceRef, StoreBackend, WriteOptions } from "@engenho/sdk";
import {
  type FoundServer,
  findServer,
  type Postgres,
  type PostgresOptions,
  postgres,
  serverForTests,
  startPostgres,
} from "@engenho/testbed";
import { onTestFinished } from "vitest";

export const server: FoundServer | undefined = await serverForTests(postgres);

/** For `expect.poll`, on a loaded machine. */
export const patiently = { timeout: 60_000 } as const;

export async function start(options?: PostgresOptions): Promise<Postgres> {
  return await startPostgres(server ?? (await findServer(postgres)), options);
}

/** Opens a store until the end of the test, without the user's variables and files. */
export async function open(
  address: string,
  variables: Record<string, string> = {},
): Promise<StoreBackend> {
  const environment = { HOME: import.meta.dirname, ...variables };
  const store = await createPostgresBackend({ address, environment });
  onTestFinished(() => store.close());
  return store;
}

export function ref(name: string): ResourceRef {
  return { kind: "ConfigMap", namespace: "default", name };
}

export function manifest(name: string, value = ""): string {
  const metadata = { name, namespace: "default" };
  return JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata, data: { value } });
}

export function put(
  store: StoreBackend,
  name: string,
  value = "",
  options: WriteOptions = {},
): Promise<ApplyResult> {
  return store.apply("json", Buffer.from(manifest(name, value)), options);
}

export async function names(store: StoreBackend): Promise<readonly string[]> {
  const { items } = await store.list("ConfigMap", "default", "native");
  return items.map((item) => item.ref.name);
}
