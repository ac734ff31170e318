/** The process of `writeUnderLimit`. It writes to a store, closes it, and opens it once more. */

import type { StoreBackend } from "@engenho/sdk";
import { errorLine } from "../../subject/error-line.ts";
import { serveParent } from "../children/serve-parent.ts";
import type { ScriptCall } from "../kill/script.ts";
import type { Waves, WavesReply } from "./write-waves.ts";

serveParent<WavesReply>(async (waves: Waves, { open, reply }) => {
  const report = (error: unknown): void => reply({ type: "failed", error: errorLine(error) });
  let count = 0;

  async function write(backend: StoreBackend, call: ScriptCall): Promise<void> {
    const number = count++;
    if (call.verb === "apply") await backend.apply(call.format, call.body);
    else await backend.delete(call.ref);
    reply({ type: "acknowledged", call: number });
  }

  async function use(some: Waves): Promise<void> {
    const backend = await open();
    reply({ type: "opened" });
    for (const wave of some)
      await Promise.all(wave.map((call) => write(backend, call).catch(report)));
    await backend.close();
  }

  await use(waves).catch(report);
  // An open may compact what the writes have left.
  await use([]).catch(report);
  reply({ type: "done" });
});
