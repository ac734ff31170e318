/** Files that the store keeps, and a closed bus: what needs no systemd. */

import { statSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { type Revision, StoreFailedError } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { Bus } from "../src/bus.ts";
import { writeData } from "../src/data-files.ts";
import { Records } from "../src/records.ts";
import { makeDirectory, service } from "./support.ts";

test("a record that the disk has not kept is a failure of the store, which a retry would hide", async () => {
  const records = await Records.open(makeDirectory(), [service("a").kind]);
  onTestFinished(() => records.close());
  const entry = { ref: service("a"), revision: "1" as Revision, envelope: new Uint8Array(3) };
  await records.put(entry);
  const handle = await open(import.meta.filename);
  const sync = vi.spyOn(Object.getPrototypeOf(handle) as typeof handle, "sync");
  onTestFinished(() => sync.mockRestore());
  await handle.close();
  // That of the file, then that of its directory, when the file has its name already.
  sync.mockResolvedValueOnce().mockRejectedValueOnce(new Error("input/output error"));
  await expect(records.put(entry)).rejects.toThrow(StoreFailedError);
  sync.mockRejectedValueOnce(new Error("input/output error"));
  await expect(records.remove(entry.ref)).rejects.toThrow(StoreFailedError);
});

test("programs of any user can read their files whatever the umask is", async () => {
  const root = makeDirectory();
  const umask = process.umask(0o077);
  onTestFinished(() => void process.umask(umask));
  const files = new Map([
    ["pages/", new Uint8Array()],
    ["pages/index.html", new Uint8Array(3)],
  ]);
  await writeData(join(root, "web.service"), files);
  const mode = (path: string): number => statSync(join(root, "web.service", path)).mode & 0o777;
  expect([mode(""), mode("pages"), mode("pages/index.html")]).toEqual([0o700, 0o755, 0o644]);
});

test("a bus that is closed connects no more", async () => {
  const bus = new Bus(join(makeDirectory(), "socket"));
  bus.close();
  const call = { path: "/", interface: "org.example", member: "Ask", signature: "", body: [] };
  await expect(bus.call(call)).rejects.toMatchObject({ code: "closed" });
});
