/** The driver of a local member hides nothing of the etcd driver. */

import type { StoredEntry } from "@engenho/sdk";
import { expect, test, vi } from "vitest";
import { withMember } from "../src/member/member-driver.ts";
import type { Member } from "../src/member/member.ts";
import type { EtcdDriver } from "../src/open-driver.ts";

const ref = { kind: "Pod", namespace: "default", name: "web" };
const entry = { ref } as StoredEntry;
const { signal } = new AbortController();

function wrap(inner: Partial<EtcdDriver>): EtcdDriver {
  return withMember(inner as EtcdDriver, {} as Member, async () => {});
}

test("an optional method that the wrapper does not know is still called", () => {
  const driver = wrap({ hasDrifted: ({ name }) => name === "web" });
  expect(driver.hasDrifted?.(ref)).toBe(true);
});

test("every argument is passed on", async () => {
  const put = vi.fn<EtcdDriver["put"]>(async () => {});
  const remove = vi.fn<EtcdDriver["remove"]>(async () => {});
  const sync = vi.fn<EtcdDriver["sync"]>(async () => 1n);
  const driver = wrap({ put, remove, sync });
  await driver.put(entry, "absent", signal);
  await driver.remove(ref, "absent", signal, { wait: true });
  await driver.sync(signal);
  expect(put).toHaveBeenCalledWith(entry, "absent", signal);
  expect(remove).toHaveBeenCalledWith(ref, "absent", signal, { wait: true });
  expect(sync).toHaveBeenCalledWith(signal);
});
