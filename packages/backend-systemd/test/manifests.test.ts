/** Validation of unit manifests, and how their values are written to the unit file. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { startSystemd, type SystemdMachine } from "@engenho/testbed";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createSystemdBackend } from "../src/index.ts";
import { makeDirectory, openStore, problem, unit } from "./support.ts";

let machine: SystemdMachine;
let store: StoreBackend;

beforeAll(async () => {
  if (problem === undefined) machine = await startSystemd();
});
afterAll(() => machine?.close());

const runs = { Type: "oneshot", ExecStart: "/bin/true" };

describe.skipIf(problem !== undefined)("a manifest", () => {
  test.for([
    ["a section of another type", { Service: runs, Timer: {} }, "spec.Timer"],
    ["a setting that is misspelt", { Service: { ...runs, Restrat: "no" } }, "spec.Service.Restrat"],
    ["a line break in a key", { Service: { ...runs, "X-A\nUser": "a" } }, "spec.Service.X-A\nUser"],
    ["a second line", { Service: { ...runs, User: "a\nExecStart=/b" } }, "spec.Service.User"],
    ["a carriage return", { Service: { ...runs, User: "a\rExecStart=/b" } }, "spec.Service.User"],
    ["a joined line", { Unit: { Description: "a\\" }, Service: runs }, "spec.Unit.Description"],
    ["an octal number", { Service: { ...runs, UMask: 18 } }, "spec.Service.UMask"],
    [
      "a mapping for a value",
      { Service: { ...runs, Environment: { A: "b" } } },
      "spec.Service.Environment",
    ],
    [
      "a target without its suffix",
      { Service: runs, Install: { WantedBy: "basic.target multi-user" } },
      "spec.Install.WantedBy",
    ],
    [
      "a path for a target",
      { Service: runs, Install: { WantedBy: "../a.target" } },
      "spec.Install.WantedBy",
    ],
    [
      "an alias of another type",
      { Service: runs, Install: { Alias: "a.timer" } },
      "spec.Install.Alias",
    ],
    ["nothing to run", { Service: { Type: "oneshot" } }, "spec"],
    ["a program without its path", { Service: { ExecStart: "./true" } }, "spec"],
  ] as const)("with %s is refused", async ([, spec, field]) => {
    store = await openStore({ root: machine.root });
    await expect(store.apply("json", unit("Service", "refused", spec))).rejects.toMatchObject({
      code: "invalid_manifest",
      outcome: "none",
      field,
    });
    expect(store.resourceCount()).toBe(0);
  });

  test("is validated independently of others in its batch, and leaves no temporary file", async () => {
    store = await openStore({ root: machine.root });
    const apply = (name: string): Promise<string> => {
      const Service = name.startsWith("good") ? runs : { Type: "oneshot" };
      const spec = { Unit: { Before: "basic.target", PartOf: "dbus.service" }, Service };
      return store.apply("json", unit("Service", name, spec)).then(
        () => "taken",
        (error: Error) =>
          /(?<=cannot be loaded as )[\w.]+/.exec(error.message)?.[0] ?? error.message,
      );
    };
    const verdict = (name: string): unknown =>
      name.startsWith("good") ? "taken" : `${name}.service`;
    for (const name of ["good1", "bad1", "good2", "bad2"])
      expect(await apply(name)).toEqual(verdict(name));
    const names = ["good3", "bad3", "bad4", "good4"];
    expect(await Promise.all(names.map(apply))).toEqual(names.map(verdict));
    await store.close();
    expect(readdirSync(join(machine.root, "run/systemd/system"))).toEqual([]);
  });

  test("cannot inject another setting through a value", async () => {
    store = await openStore({ root: machine.root });
    const pieces = [
      "\n",
      "\r",
      "\0",
      "\\",
      "\\\n",
      " ",
      "#",
      ";",
      "=",
      '"',
      "'",
      "[Service]",
      "User=evil",
      "%n",
      "%",
      "a",
    ];
    const text = fc.string({ unit: fc.constantFrom(...pieces), maxLength: 8 });
    const property = fc.property(text, text, async (first, second) => {
      const spec = {
        // The last assignment of a setting wins, so the values that might inject one come last.
        Service: { ...runs, User: "nobody", Environment: second },
        Unit: { Description: first, "X-Text": [second, first] },
      };
      const applied = store.apply("json", unit("Service", "texts", spec));
      const refusal: unknown = await applied.then(
        () => undefined,
        (error: unknown) => error,
      );
      if (refusal !== undefined) return BackendError.is(refusal, "invalid_manifest");
      const { output } = await machine.run("systemctl", "show", "-p", "User,Type", "texts.service");
      return output.trim().split("\n").toSorted().join() === "Type=oneshot,User=nobody";
    });
    await fc.assert(property, { numRuns: 200 });
  });

  test("in YAML gets one line for each list item, and keeps the word no", async () => {
    store = await openStore({ root: machine.root });
    const manifest = `
apiVersion: systemd.engenho.dev/v1
kind: Service
metadata: { name: written, namespace: shop }
spec:
  Service:
    Restart: no
    RestartSec: 1.50
    ExecStartPre: [/bin/true, -/bin/false]
    ExecStart: /bin/echo "100%%" $HOME
`;
    await store.apply("yaml", new TextEncoder().encode(manifest));
    const path = join(machine.root, "etc/systemd/system/shop:written.service");
    const [, ...lines] = readFileSync(path, "utf8").trimEnd().split("\n");
    expect(lines).toEqual([
      "[Service]",
      "Restart=no",
      "RestartSec=1.50",
      "ExecStartPre=/bin/true",
      "ExecStartPre=-/bin/false",
      'ExecStart=/bin/echo "100%%" $HOME',
    ]);
  });

  test("needs a name and namespace that are valid in a unit name", async () => {
    store = await openStore({ root: machine.root });
    for (const [name, namespace, field] of [
      ["a b", undefined, "name"],
      ["a", "x:y", "namespace"],
      ["a".repeat(200), "b".repeat(50), "name"],
    ] as const)
      await expect(
        store.apply("json", unit("Service", name, { Service: runs }, namespace)),
      ).rejects.toMatchObject({ code: "invalid_reference", field });
  });
});

test.each([
  { directory: "relative" },
  { directory: 5 },
  { unitPrefix: "a/b" },
  { stopTimeoutMs: 0 },
  { stopTimeoutMs: Infinity },
])("invalid options are a TypeError: %o", async (options) => {
  const all = { root: makeDirectory(), ...options } as { readonly root: string };
  await expect(createSystemdBackend(all)).rejects.toThrow(TypeError);
});
