/** Snapshots of jobs move between Nomad, a directory and memory without a byte changing. */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { server } from "./support.ts";

interface Cell {
  readonly from: string;
  readonly to: string;
  readonly result: string;
  readonly resources: number;
}

test.skipIf(server === undefined)(
  "jobs are identical in Nomad, the filesystem and memory, in both directions",
  async () => {
    const reports = await mkdtemp(join(tmpdir(), "engenho-nomad-"));
    onTestFinished(() => rm(reports, { recursive: true }));
    const nomad = join(import.meta.dirname, "../conformance.ts");
    const subjects = [nomad];
    // Give them Nomad's samples: their own include a Kubernetes Job and a job without a group,
    // which Nomad refuses.
    for (const path of ["backend-fs/conformance.ts", "conformance/subjects/in-memory.ts"]) {
      const file = join(reports, `${subjects.length}.mjs`);
      const module = `import nomad from ${JSON.stringify(nomad)};
      import other from ${JSON.stringify(join(import.meta.dirname, "../..", path))};
      export default { ...other, samples: nomad.samples };`;
      await writeFile(file, module);
      subjects.push(file);
    }
    await promisify(execFile)(
      process.execPath,
      ["conformance/src/cli/bin.ts", "interop", ...subjects, "--report", reports],
      { cwd: join(import.meta.dirname, "../..") },
    ).catch(({ stdout, stderr }: Record<string, string>) => {
      throw new Error(`${stdout}${stderr}`);
    });
    const report = await readFile(join(reports, "interop.json"), "utf8");
    const cells = (JSON.parse(report) as { readonly cells: readonly Cell[] }).cells.filter(
      ({ from, to }) => from !== "rust" && [from, to].includes("nomad"),
    );
    expect(cells.map(({ result }) => result)).toEqual(Array(5).fill("identical"));
    for (const { resources } of cells) expect(resources).toBeGreaterThanOrEqual(4);
  },
);
