/** Through the store, a token sees no more of a job than Nomad would show it. */

import { deflateSync } from "node:zlib";
import { encodeEnvelope, encodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { plugin } from "../src/index.ts";
import type { Job } from "../src/jobs/job.ts";
import { startProxy } from "./proxy.ts";
import {
  asHcl,
  decode,
  jobFile,
  jsonJob,
  type Sandbox,
  sandboxes,
  server,
  shown,
  tokenWith,
} from "./support.ts";

const sandbox = sandboxes({ acl: true });
const secret = "hunter2";

/** Nomad's response to a token. */
async function read(box: Sandbox, token: string, path: string): Promise<string> {
  const url = new URL(`${box.cluster.address}/v1/${path}`);
  url.searchParams.set("namespace", box.namespace);
  return await (await fetch(url, { headers: { "x-nomad-token": token } })).text();
}

/** A store with an ordinary token that may write, and the jobs that it has registered. */
async function openWriter(box: Sandbox, variables: Record<string, string> = {}) {
  const sent: Partial<Job>[] = [];
  const NOMAD_ADDR = await startProxy(box.cluster.address, (call, _, body) => {
    if (call.startsWith("POST /v1/jobs?")) sent.push(JSON.parse(body).Job);
  });
  const NOMAD_TOKEN = await tokenWith(box, 'policy = "write"');
  const environment = { ...variables, NOMAD_ADDR, NOMAD_TOKEN, NOMAD_NAMESPACE: box.namespace };
  const location = plugin.parse("nomad:?timeout=1m", { base: ".", environment });
  const store = await location.open({ create: true, defaultNamespace: "default" });
  onTestFinished(() => store.close());
  return { store, sent };
}

async function openReader(box: Sandbox): Promise<StoreBackend> {
  return await box.open({ token: await tokenWith(box, 'policy = "read"') });
}

async function expectHidden(box: Sandbox): Promise<void> {
  const token = await tokenWith(box, 'policy = "read"');
  const { Version } = await box.job("web");
  for (const path of ["job/web", "job/web/versions", `job/web/submission?version=${Version}`]) {
    const text = await read(box, token, path);
    expect(text).toContain("raw_exec");
    expect(text).not.toContain(secret);
  }
  expect(decode(await (await openReader(box)).snapshot())).not.toContain(secret);
}

function hclWith(job: string, before = ""): Buffer {
  return Buffer.concat([Buffer.from(`${before}\n`), jobFile("web", { job })]);
}

describe.skipIf(server === undefined)("a Vault or Consul token in a job file", () => {
  test.for([
    ["VAULT_TOKEN", "VaultToken"],
    ["CONSUL_HTTP_TOKEN", "ConsulToken"],
  ] as const)("from %s reaches Nomad, and is not stored", async ([variable, field]) => {
    const box = await sandbox();
    const { store, sent } = await openWriter(box);
    const output = ["job", "run", "-output", "-"];
    const text = await box.command(output, jobFile("web"), { [variable]: secret });
    const { ref, revision, warnings } = await store.apply("json", Buffer.from(text));
    expect(warnings).toBeUndefined();
    expect(sent).toMatchObject([{ [field]: secret }]);
    await expectHidden(box);
    const blanked = text.replace(secret, "");
    expect(await shown(store, "web")).toEqual({ format: "json", text: blanked });

    const colleague = await openWriter(box, { [variable]: "theirs" });
    for (const again of [text, blanked, text.replace(secret, "renewed")]) {
      const result = await colleague.store.apply("json", Buffer.from(again));
      expect(result).toMatchObject({ operation: "unchanged", revision });
    }

    // A cluster may demand a token, and the snapshot has none.
    const snapshot = await store.snapshot();
    await colleague.store.delete(ref);
    await colleague.store.restore(snapshot);
    expect(colleague.sent.at(-1)).toMatchObject({ Stop: false, [field]: "theirs" });
    expect(await colleague.store.snapshot()).toEqual(snapshot);
    await colleague.store.apply("hcl", jobFile("other"));
    expect(JSON.stringify(colleague.sent.at(-1))).not.toContain("theirs");
  });

  test.for([
    ["hcl", hclWith(`vault_token = "${secret}" # é\nconsul_token = "${secret}"`, "\uFEFF# é")],
    ["json", Buffer.from(decode(jsonJob({ ID: "web", VaultToken: secret })).slice(7, -1))],
  ] as const)("in %s is blanked in place (%#)", async ([format, file]) => {
    const box = await sandbox();
    const { store, sent } = await openWriter(box);
    const envelope = encodeEnvelope({ ref: box.ref("web"), payload: file });
    const blanked = Buffer.from(file.toString().replaceAll(secret, ""));
    await store.apply("native", envelope);
    await expectHidden(box);
    expect(await store.apply("native", envelope)).toMatchObject({ operation: "unchanged" });
    const { ref } = await store.apply(format, file);
    await expectHidden(box);
    expect(sent).toMatchObject([{ VaultToken: secret }, { VaultToken: secret }]);
    expect(Buffer.from((await store.get(ref, format)).body)).toEqual(blanked);
  });

  test("is found in any case of its name, but not in other places", async () => {
    const box = await sandbox();
    const { store } = await openWriter(box);
    const fields = { ID: "web", Meta: { VaultToken: "public" }, Datacenters: ["a", "b"] };
    await store.apply("json", jsonJob({ ...fields, consultoken: secret }));
    const text = decode(jsonJob({ ...fields, consultoken: "" }));
    expect(await shown(store, "web")).toEqual({ format: "json", text });
  });

  const variable = (value: string): string => `variable "t" { default = "${value}" }`;
  const validation = `validation {
    condition = strlen(var.t) > 3
    error_message = "The token is too short."
  }`;
  const typed = (type: string, value: string, rest = ""): string =>
    `variable "t" {\n  type = ${type}\n  default = ${value}\n  ${rest}\n}`;

  test.for<[expression: string, definitions: string, stored: string]>([
    [`trimspace(\n" ${secret} "\n)`, "", ""],
    [`<<-END\n  ${secret}\n  END`, "", ""],
    ["var.t", `# Set var.t.\n${variable(secret)}`, `# Set var.t.\n${variable("")}`],
    ['var["t"]', `variables { t = "${secret}" }`, 'variables { t = "" }'],
    ["var.t", typed("string", `"${secret}"`, validation), typed("string", '""')],
    ["var.t.a", typed("map(string)", `{ a = "${secret}" }`), typed("string", '""')],
    [
      '"${local.a}"',
      `${variable(secret)}\nlocals {\na = lower(var.t) # é\nb = split("t", local.a)[1]\nc = "var.t"\n}`,
      `${variable("")}\nlocals {\na = "" # é\nb = ""\nc = "var.t"\n}`,
    ],
  ])("from %j is blanked, also in a snapshot of 0.11.0 (%#)", async ([expression, ...rest]) => {
    const box = await sandbox();
    const { store, sent } = await openWriter(box);
    const ref = box.ref("web");
    const file = hclWith(`vault_token = ${expression}`, rest[0]);
    const envelope = encodeEnvelope({ ref, format: "hcl", payload: file });
    await store.restore(encodeSnapshot([{ ref, envelope }]));
    expect(sent).toMatchObject([{ VaultToken: expect.stringContaining(secret) }]);
    await expectHidden(box);
    expect(await shown(store, "web")).toEqual(asHcl(hclWith('vault_token = ""', rest[1])));
    expect(await store.apply("hcl", file)).toMatchObject({ operation: "unchanged" });

    const snapshot = await store.snapshot();
    await store.delete(ref);
    await store.restore(snapshot);
    expect(await store.snapshot()).toEqual(snapshot);
  });

  test("keeps a definition that the rest of the job needs, and warns", async () => {
    const { store } = await openWriter(await sandbox());
    const definitions = `${variable(secret)}\nlocals { t = "\${var.t}" }`;
    const file = (token: string): Buffer =>
      hclWith(`vault_token = ${token}\nmeta { t = local.t }`, definitions);
    const { warnings } = await store.apply("hcl", file("var.t"));
    expect(warnings).toEqual([expect.stringContaining("VaultToken")]);
    expect(warnings?.join()).not.toContain(secret);
    expect(await shown(store, "web")).toEqual(asHcl(file('""')));
  });

  test("that 0.11.0 stored stays until the job's next change", async () => {
    const box = await sandbox();
    const file = hclWith(`vault_token = "${secret}"`);
    await box.register({ ...(await box.parse(file)), Meta: { engenho_store: "engenho" } }, file);
    const { store, sent } = await openWriter(box);
    const ref = box.ref("web");
    const envelope = encodeEnvelope({ ref, format: "hcl", payload: file });
    const snapshot = encodeSnapshot([{ ref, envelope }]);
    expect(await store.snapshot()).toEqual(snapshot);
    expect(await store.apply("hcl", file)).toMatchObject({ operation: "unchanged" });
    await store.restore(snapshot);
    expect(sent).toEqual([]);

    await store.delete(ref);
    await store.restore(snapshot);
    await store.restore(snapshot);
    expect(sent).toMatchObject([{ Stop: true }, { VaultToken: secret }]);
    await expectHidden(box);
  });

  test("that 0.11.0 stored is removed by an apply with an empty one", async () => {
    const box = await sandbox();
    const file = hclWith(`vault_token = "${secret}"`);
    await box.register({ ...(await box.parse(file)), Meta: { engenho_store: "engenho" } }, file);
    const { Meta, TaskGroups } = await box.job("web");
    await (await openWriter(box)).store.apply("hcl", hclWith('vault_token = ""'));
    await expectHidden(box);
    expect(await box.job("web")).toMatchObject({ Version: 1, Meta, TaskGroups });
  });
});

describe.skipIf(server === undefined)("an envelope that the source does not give", () => {
  const payload = jobFile("web", { job: `# ${secret}` });
  const listRights = 'capabilities = ["list-jobs"]';

  test("is hidden from a token that may only list jobs, and read whole by others", async () => {
    const box = await sandbox();
    const { store } = await openWriter(box);
    const envelope = encodeEnvelope({ ref: box.ref("web"), payload });
    const { ref } = await store.apply("native", envelope);
    const token = await tokenWith(box, listRights);
    const [listed] = JSON.parse(await read(box, token, "jobs?meta=true"));
    expect(listed.Meta).toEqual({ engenho_store: "engenho" });
    for (const handle of [await openReader(box), (await openWriter(box)).store])
      expect((await handle.get(ref, "native")).body).toEqual(envelope);

    // That token can still find out the job's other fields, piece by piece.
    const mark = (await box.job("web")).Constraints?.at(-1)?.RTarget ?? "";
    const filter = encodeURIComponent(`Constraints.0.RTarget == "${mark}"`);
    expect(JSON.parse(await read(box, token, `jobs?filter=${filter}`))).toHaveLength(1);
    const held = Buffer.from(mark.split("/").at(-1) ?? "", "base64url");
    for (const clear of [envelope, deflateSync(envelope)])
      expect(held.includes(Buffer.from(clear.subarray(8, 24)))).toBe(false);
  });

  test("is ignored once another client submits another source with the job", async () => {
    const box = await sandbox();
    const { store } = await openWriter(box);
    const { ref } = await store.apply("native", encodeEnvelope({ ref: box.ref("web"), payload }));
    const job = await box.job("web");
    await box.request("DELETE", "job/web?purge=true");
    await box.register(job, jobFile("web"));
    expect((await (await openReader(box)).get(ref, "hcl")).body).toEqual(jobFile("web"));
  });

  test.for(["change", "delete"])("that 0.11.0 put into meta stays until a %s", async (step) => {
    const box = await sandbox();
    const ref = box.ref("web");
    const envelope = encodeEnvelope({ ref, payload });
    const compressed = deflateSync(envelope).toString("base64");
    const Meta = { engenho_store: "engenho", engenho_envelope: compressed };
    await box.register({ ...(await box.parse(payload)), Meta }, payload);
    const token = await tokenWith(box, listRights);
    expect(await read(box, token, "jobs?meta=true")).toContain(compressed);
    const { store } = await openWriter(box);
    expect((await (await openReader(box)).get(ref, "native")).body).toEqual(envelope);
    expect(await store.apply("native", envelope)).toMatchObject({ operation: "unchanged" });

    if (step === "delete") await store.delete(ref);
    else await store.apply("native", encodeEnvelope({ ref, payload: jobFile("web") }));
    expect(await read(box, token, "jobs?meta=true")).not.toContain("engenho_envelope");
  });

  test.for([
    ["apply", payload],
    ["restore", hclWith(`vault_token = "${secret}"`)],
  ] as const)("stays in meta if the same %s brings back a lost source", async ([step, file]) => {
    const box = await sandbox();
    const ref = box.ref("web");
    const envelope = encodeEnvelope({ ref, payload: file });
    // Another zlib may compress differently.
    const compressed = deflateSync(envelope, { level: 1 }).toString("base64");
    const Meta = { engenho_store: "engenho", engenho_envelope: compressed };
    await box.register({ ...(await box.parse(file)), Meta });
    const { store } = await openWriter(box);
    if (step === "apply") await store.apply("native", envelope);
    else await store.restore(encodeSnapshot([{ ref, envelope }]));
    const job = await box.job("web");
    expect(job.Version).toBe(1);
    expect(job.Meta).toEqual(Meta);
    const again = await (await openWriter(box)).store.apply("native", envelope);
    expect(again).toMatchObject({ operation: "unchanged" });
  });
});
