/** What a store must still do after a kill, in a crash image, and after a fault during its open. */

import type { StoreBackend } from "@engenho/sdk";
import type { Instance } from "../stores/context.ts";
import { subjectOf } from "../stores/open-stores.ts";
import { withResultTimeout } from "../stores/timing/result-timeout.ts";
import { assertEqual, assertResolves, rejection, violate } from "./assertions.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";
import { isWaived } from "./waived-rules.ts";
import { enforcing } from "./violations.ts";

/** The name of the resource that is written, or the start of that name. */
export const probeName: string = "after-fault";

interface Probe {
  /** What has happened to the store. Each failure message starts with it. */
  readonly when: string;
  /** The resource to write. It does not exist afterwards. */
  readonly name: string;
  /** The requirement that two writing handles violate. */
  readonly lockRule: "CORE-017" | "CORE-120";
}

/** Like {@link probeStore}, for a store that has no reason to reject a call. */
export async function assertStillWorks(
  store: Instance,
  when: string,
  name: string = probeName,
): Promise<void> {
  const probing = probeStore(store, { when, name, lockRule: "CORE-017" });
  await assertResolves(probing, `${when}: the next apply, get and delete`);
}

/**
 * Fails unless the store takes a write, reads it and deletes it, and keeps a second handle out if
 * it is exclusive. A backend's error passes through, so that a caller can wait out an outage.
 */
export async function probeStore(store: Instance, { when, name, lockRule }: Probe): Promise<void> {
  const { backend } = store;
  const fixtures = fixturesOf(backend);
  const { ref, format, body } = fixtures.manifest({ name, value: "probe" });
  await backend.apply(format, body);
  const value = fixtures.valueOf(await backend.get(ref, format));
  assertEqual(value, "probe", `${when}: the value of ${name} after the next apply`);

  const ignoresLock = isWaived("CORE-017") || isWaived(lockRule);
  const second = ignoresLock ? undefined : await secondHandle(store, when);
  try {
    // A handle may lose its lock with its connection. It must then refuse this write.
    await backend.delete(ref);
    if (second !== undefined)
      violate(
        lockRule,
        `${when}: a second handle opened the exclusive store, and the first one still wrote to it`,
      );
  } finally {
    await second?.close();
  }
}

/** A second handle of an exclusive store, unless it is refused. CORE-017 checks the code. */
async function secondHandle(store: Instance, when: string): Promise<StoreBackend | undefined> {
  const { backend } = store;
  if (backend.capabilities.sharing !== "exclusive" || subjectOf(backend)?.reopen === undefined)
    return undefined;
  const opening = store.openAgain();
  const refusal = await enforcing("CORE-017", () =>
    withResultTimeout(rejection(opening), `${when}: a second open did not settle`, 0.7),
  );
  return refusal === undefined ? await opening : undefined;
}
