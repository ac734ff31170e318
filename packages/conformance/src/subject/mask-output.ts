/** Keeps the secrets of the environment and of `--exec` out of what a subject's own code prints. */

import { Console } from "node:console";
import { otherRuntime, protectEnvironment } from "@engenho/sdk/internal";
import { withoutValues } from "./safe-text.ts";

/** Wraps the `write` of this process's stdout and stderr, which `console` calls too. */
export function maskOutput(): void {
  // A subject may remove a variable once it has read it.
  protectEnvironment(process.env);
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream) as (chunk: unknown, ...rest: unknown[]) => boolean;
    stream.write = (chunk: unknown, ...rest: unknown[]) => write(masked(chunk), ...rest);
  }
  // The consoles of Bun and Deno write past the streams.
  if (otherRuntime !== undefined)
    Object.assign(console, new Console(process.stdout, process.stderr));
}

/** Bytes without a secret pass unchanged, because they may end within a character. */
function masked(chunk: unknown): unknown {
  if (typeof chunk === "string") return withoutValues(chunk);
  if (!(chunk instanceof Uint8Array)) return chunk;
  const text = Buffer.from(chunk).toString();
  const safe = withoutValues(text);
  return safe === text ? chunk : Buffer.from(safe);
}
