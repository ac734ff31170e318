/** A MinIO server on the loopback address. */

import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { freePorts } from "../run/free-ports.ts";
import { until } from "../run/until.ts";
import { openWorkspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";

/**
 * A running server with one empty bucket. It stops when it is closed or when this process exits.
 */
export interface Minio extends AsyncDisposable {
  /** Such as `http://127.0.0.1:9000`. */
  readonly url: string;
  readonly port: number;
  readonly bucket: string;
  /** Variables with which an AWS client uses this server's credentials, and looks for no others. */
  readonly environment: Readonly<Record<string, string>>;
  /** Idempotent. */
  close(): Promise<void>;
}

const user = "testbed";
const password = "testbed-password";
const bucket = "testbed";

/**
 * Starts a server that contacts no other host: its update check, telemetry and console are off.
 *
 * @throws Error With the end of the server's log.
 */
export async function startMinio(server: FoundServer): Promise<Minio> {
  const workspace = await openWorkspace();
  try {
    const [port = 0] = await freePorts(1);
    const data = join(workspace.directory, "data");
    const url = `http://127.0.0.1:${port}`;
    const args = ["server", data, "--address", `127.0.0.1:${port}`];
    const environment = {
      PATH: process.env["PATH"],
      HOME: workspace.directory,
      MINIO_ROOT_USER: user,
      MINIO_ROOT_PASSWORD: password,
      MINIO_UPDATE: "off",
      MINIO_CALLHOME_ENABLE: "off",
      MINIO_BROWSER: "off",
      // Otherwise it reserves gigabytes of buffers, and refuses a directory on the root disk.
      MINIO_CI_CD: "on",
    };
    const child = await workspace.start("minio", server.path, args, { environment });
    await until("MinIO to accept requests", async () => {
      if (!child.running) throw new Error(`MinIO has exited: ${workspace.endOfLog("minio")}`);
      const response = await fetch(`${url}/minio/health/cluster`).catch(() => undefined);
      await response?.body?.cancel();
      return response?.ok === true ? true : undefined;
    });
    // On a single disk, a bucket is a directory.
    await mkdir(join(data, bucket));
    return {
      url,
      port,
      bucket,
      environment: {
        AWS_ACCESS_KEY_ID: user,
        AWS_SECRET_ACCESS_KEY: password,
        AWS_REGION: "us-east-1",
        AWS_EC2_METADATA_DISABLED: "true",
      },
      close: () => workspace.close(),
      [Symbol.asyncDispose]: () => workspace.close(),
    };
  } catch (error) {
    await workspace.close();
    throw error;
  }
}
