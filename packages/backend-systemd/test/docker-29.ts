/** Makes a machine's docker daemon answer as Docker 29 does, which Debian does not have. */

import { once } from "node:events";
import { renameSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { Transform } from "node:stream";
import { onTestFinished } from "vitest";

/** API 1.52 leaves these out of an image's `Config` if they are empty. */
const emptyFields = /"(User|WorkingDir)":"",|"(Entrypoint|Env|Volumes|OnBuild)":null,/g;

/** Puts a relay in the place of the daemon's socket, until the daemon restarts. */
export async function answerAsDocker29(root: string): Promise<void> {
  const path = join(root, "run/docker.sock");
  const daemonPath = join(root, "run/docker-daemon.sock");
  renameSync(path, daemonPath);
  const server = createServer({ allowHalfOpen: true }, (client) => {
    const daemon = connect({ path: daemonPath, allowHalfOpen: true });
    client.on("error", () => daemon.destroy());
    daemon.on("error", () => client.destroy());
    client.pipe(daemon).pipe(withoutEmptyFields()).pipe(client);
  });
  await once(server.listen(path), "listening");
  // The connections end with the machine.
  onTestFinished(() => void server.close());
}

/** Spaces take the fields' place, so that the lengths in HTTP's headers stay right. */
function withoutEmptyFields(): Transform {
  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      const text = chunk.toString("latin1");
      const blanked = text.replaceAll(emptyFields, (field) => " ".repeat(field.length));
      done(null, Buffer.from(blanked, "latin1"));
    },
  });
}
