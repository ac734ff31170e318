/**
 * Revisions are decreasing numbers with a thousand digits.
 *
 * Why this is correct: revisions are opaque and are compared only for equality.
 */

import { defineSubject } from "@engenho/conformance";
import { createBackend, type Revision, type StoreBackend } from "@engenho/sdk";
import { memoryDriver } from "./systems.ts";

async function openStore(): Promise<StoreBackend> {
  // A random start keeps the revisions of different stores apart.
  let next = BigInt(`0x${crypto.randomUUID().replaceAll("-", "")}`) << 64n;
  return await createBackend(
    { ...memoryDriver(), mintRevision: () => String(next--).padStart(1_000, "0") as Revision },
    { name: "countdown" },
  );
}

export default defineSubject({ name: "revisions go down", open: openStore });
