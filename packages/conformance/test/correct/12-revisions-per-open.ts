/**
 * A durable store that does not persist revisions: every resource gets a new one each time the
 * store opens.
 *
 * Why this is correct: CORE-100 requires the same bytes after a reopen, and CORE-104 does not
 * require an earlier revision to stay valid.
 */

import { hash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import { defineSubject, type StoreContext } from "@engenho/conformance";
import * as sdk from "@engenho/sdk";
import { refuseSecond } from "./systems.ts";

const name = "renewed-revisions";
const capabilities = { durability: "process", sharing: "exclusive" } as const;

/** A line with the reference, then the envelope. */
function pathOf({ directory }: StoreContext, ref: sdk.ResourceRef): string {
  return join(directory, `${hash("sha256", sdk.referenceKey(ref))}.entry`);
}

function read(path: string): sdk.LoadedEntry {
  const bytes = new Uint8Array(fs.readFileSync(path));
  const end = bytes.indexOf(0x0a);
  const ref = JSON.parse(new TextDecoder().decode(bytes.subarray(0, end))) as sdk.ResourceRef;
  return { ref, envelope: bytes.subarray(end + 1) };
}

/** Holds the id of the process that has the store open. */
const lockOf = ({ directory }: StoreContext): string => join(directory, "lock");

function isRunning(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch {
    return false;
  }
}

async function openStore(context: StoreContext): Promise<sdk.StoreBackend> {
  const lock = lockOf(context);
  if (fs.existsSync(lock) && isRunning(Number(fs.readFileSync(lock, "utf8"))))
    await refuseSecond(name);
  fs.writeFileSync(lock, String(process.pid));
  const driver: sdk.Driver = {
    load: async () => {
      const files = fs.readdirSync(context.directory).filter((file) => file.endsWith(".entry"));
      return { entries: files.map((file) => read(join(context.directory, file))) };
    },
    put: async ({ ref, envelope }) => {
      const path = pathOf(context, ref);
      fs.writeFileSync(`${path}.new`, `${JSON.stringify(ref)}\n`);
      fs.appendFileSync(`${path}.new`, envelope);
      fs.renameSync(`${path}.new`, path);
    },
    remove: async (ref) => fs.rmSync(pathOf(context, ref), { force: true }),
    close: async () => fs.rmSync(lock, { force: true }),
  };
  return await sdk.createBackend(driver, { name, capabilities });
}

export default defineSubject({
  name: "revisions of each opening",
  module: import.meta.url,
  open: openStore,
  reopen: openStore,
  crash: (context, survivor) => {
    fs.cpSync(context.directory, survivor.directory, { recursive: true });
    fs.rmSync(lockOf(survivor), { force: true });
    return openStore(survivor);
  },
  damage: {
    truncate: async (context, ref) => {
      const path = pathOf(context, ref);
      fs.truncateSync(path, fs.statSync(path).size - (read(path).envelope.length >> 1));
    },
  },
});
