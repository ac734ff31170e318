/**
 * Jobs and snapshots of release 0.10.0. `upgrade.json` has two stores that its command wrote, with
 * and without `NOMAD_NAMESPACE`: the bodies of its registrations, without nulls, and its snapshot.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { decodeSnapshot } from "@engenho/sdk";
import { decodeSnapshotFile } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import type { Source } from "../src/jobs/job-history.ts";
import type { Job } from "../src/jobs/job.ts";
import { decode, open, sandboxes, server } from "./support.ts";

interface RecordedStore {
  readonly store: string;
  /** The value of `NOMAD_NAMESPACE`. */
  readonly namespace?: string;
  readonly registrations: readonly { Job: Job & { Namespace: string }; Submission: Source }[];
  /** The file, in base64. */
  readonly snapshot: string;
}

const recorded = JSON.parse(
  readFileSync(join(import.meta.dirname, "upgrade.json"), "utf8"),
) as readonly RecordedStore[];

const sandbox = sandboxes();

test.skipIf(server === undefined).each(recorded)(
  "a store written $store NOMAD_NAMESPACE reads as it was applied, and no job gets a new version",
  async ({ store, namespace, registrations, snapshot: base64 }) => {
    const { cluster } = await sandbox();
    const { address, request } = cluster;
    await request("POST", "namespace", { Name: "shop" });
    for (const body of registrations)
      await request("POST", `jobs?namespace=${body.Job.Namespace}`, body);
    const jobs = () =>
      Promise.all(
        registrations.map(({ Job: { ID, Namespace } }) =>
          request<Job>("GET", `job/${ID}?namespace=${Namespace}`),
        ),
      );
    const snapshot = new Uint8Array(decodeSnapshotFile(Buffer.from(base64, "base64")).bytes);
    const author = await open({ address, store, ...(namespace && { namespace }) });
    const colleague = await open({ address, store });

    for (const handle of [author, colleague]) {
      expect(new Uint8Array(await handle.snapshot())).toEqual(snapshot);
      await handle.restore(snapshot);
    }
    for (const { Job: job, Submission: source } of registrations) {
      const ref = { kind: "Job", name: job.ID, namespace: job.Namespace };
      const format = source.Format === "json" ? "json" : "hcl";
      const { body } = await colleague.get(ref, format);
      expect(decode(body)).toBe(source.Source);
      expect(await author.apply(format, body)).toMatchObject({ ref, operation: "unchanged" });
    }
    expect((await jobs()).map(({ Version }) => Version)).toEqual([0, 0, 0]);

    for (const { ref } of decodeSnapshot(snapshot)) await colleague.delete(ref);
    await colleague.restore(snapshot);
    expect(new Uint8Array(await (await open({ address, store })).snapshot())).toEqual(snapshot);
    expect(await jobs()).toMatchObject(registrations.map(() => ({ Stop: false })));
    expect((await jobs()).map(({ Meta }) => Meta)).toEqual(
      registrations.map(({ Job }) => Job.Meta),
    );
  },
);
