/**
 * A program that applies one manifest to a user's systemd. Arguments: the machine's root, and the
 * manifest in JSON.
 */

import { createSystemdBackend } from "../src/index.ts";

const [root, manifest] = process.argv.slice(2);
if (root === undefined || manifest === undefined) throw new Error("usage: ROOT MANIFEST");
await using store = await createSystemdBackend({ root, userUnits: true });
await store.apply("json", Buffer.from(manifest));
