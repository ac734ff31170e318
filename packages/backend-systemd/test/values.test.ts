/** Values that systemd would ignore, or that YAML would change, are reported. */

import { readFileSync } from "node:fs";
import { createInMemoryBackend, encodeEnvelope, type Revision } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { retypedFields } from "../src/units/retyped-values.ts";
import { useMachine } from "./machine.ts";
import { makeDirectory, openStore, plainUnit, problem, service, sleeps, unit } from "./support.ts";

const machine = useMachine();
let count = 0;

/** A service in YAML with one more line in its section Service. */
function withLine(line: string, name = `typed${count++}`): Uint8Array {
  return Buffer.from(`
apiVersion: systemd.engenho.dev/v1
kind: Service
metadata: { name: ${name} }
spec:
  Service:
    Type: oneshot
    ExecStop: /bin/true
    RemainAfterExit: true
    ${line}
`);
}

describe.skipIf(problem !== undefined)("a value", () => {
  test.for([
    ["Service", "ProtectSystem", "stric"],
    ["Service", "MemoryMax", "512Mi"],
    ["Service", "Restart", "Always"],
    ["Service", "Environment", "hunter2"],
    ["Service", "AmbientCapabilities", "NET_BIND_SERVICE"],
    ["Service", "ExecStartPre", "/usr/bin/not-installed"],
    ["Unit", "After", "netwrk"],
  ] as const)(
    "that has no effect is a warning at every apply: %s.%s",
    async ([section, key, value]) => {
      const store = await openStore({ root: machine.root });
      const spec = {
        ...sleeps,
        [section]: { ...(section === "Service" && sleeps.Service), [key]: value },
      };
      for (const operation of ["created", "unchanged"]) {
        const result = await store.apply("json", unit("Service", key, spec));
        const warnings = [expect.stringContaining(`spec.${section}.${key}`)];
        expect(result).toMatchObject({ operation, warnings });
        expect(result.warnings?.join()).not.toContain(value);
      }
    },
  );

  test("that has no effect is named by its line in a plain file", async () => {
    const store = await openStore({ root: machine.root });
    const text =
      "# note\n[Service]\nExecStart=/bin/sleep \\\n# note\n  1\nNice=99\nRestrat=no\noops\nuser=a\n";
    const { warnings = [] } = await store.apply("json", plainUnit("Service", "lines", text));
    const places = warnings.map((warning) => warning.split(":")[0]);
    expect(places).toEqual(["Nice in line 6", "Restrat in line 7", "line 8", "user in line 9"]);
  });

  test("that has no effect is reported for its own unit only, when many are applied at once", async () => {
    const store = await openStore({ root: machine.root });
    // With a specifier, a unit is analyzed under its own name, which a template shares with its
    // instances.
    const names = ["many@", "many@a", "many@b", "many", "more", "most", "least", "last"];
    const apply = (name: string, index: number) => {
      const lines = [`# ${name}${index < 5 ? " %n" : ""}`, "[Service]", "ExecStart=/bin/true"];
      const text = `${lines.join("\n")}${"\n".repeat(index + 1)}${index % 2 ? "" : "Nice=99"}`;
      return store.apply("json", plainUnit("Service", name, text));
    };
    const results = await Promise.all(names.map(apply));
    expect(results.map(({ warnings = [] }) => warnings.map((one) => one.split(":")[0]))).toEqual(
      names.map((_, index) => (index % 2 ? [] : [`Nice in line ${index + 4}`])),
    );
  });

  test("of a setting that systemd has removed is a warning, and one that it still reads is not", async () => {
    const store = await openStore({ root: machine.root });
    const Service = { ...sleeps.Service, SysVStartPriority: 1, StandardOutput: "syslog" };
    const { warnings } = await store.apply("json", unit("Service", "removed", { Service }));
    expect(warnings).toEqual([
      "spec.Service.SysVStartPriority: systemd has removed this setting, so it has no effect",
    ]);
  });

  test("of a setting that only a newer systemd knows is restored, and is a warning afterwards", async () => {
    const body = unit("Service", "newer", { Service: { ...sleeps.Service, FromTheFuture: "a" } });
    await using source = await createInMemoryBackend();
    await source.apply("json", body);
    const directory = makeDirectory();
    const first = await openStore({ root: machine.root, directory });
    await first.restore(await source.snapshot());
    await first.close();

    const store = await openStore({ root: machine.root, directory });
    const warnings = [expect.stringContaining("spec.Service.FromTheFuture")];
    expect(store.diagnostics()).toMatchObject({ warnings });
    expect(store.diagnostics()["notRun"]).toEqual({});
    expect(await store.apply("json", body)).toMatchObject({ operation: "unchanged", warnings });
  });

  test("is not printed, even in part", async () => {
    const store = await openStore({ root: machine.root });
    const lines = [
      'Environment=PASS="hunter2%zq x"',
      "Environment=T=hunter2%zq.",
      "Environment=hunter\\x32%zq",
      'Environment="a\\nweb.service: hunter2 ignoring"',
      "--password hunter2 --user=a",
    ];
    const text = `[Service]\nExecStart=/bin/true\n${lines.join("\n")}\n`;
    const { warnings = [] } = await store.apply("json", plainUnit("Service", "secret", text));
    expect(warnings.length).toBeGreaterThanOrEqual(lines.length);
    expect(warnings.join()).not.toContain("hunter");
    const fatal = plainUnit("Service", "secret", `${text}ExecStart=/bin/hunter2%zq.\n`);
    await expect(store.apply("json", fatal)).rejects.toMatchObject({
      code: "invalid_manifest",
      message: expect.not.stringContaining("hunter"),
    });
  });

  test("that is valid gives no warning", async () => {
    const store = await openStore({ root: machine.root });
    const Service = {
      ...sleeps.Service,
      User: "nobody",
      CapabilityBoundingSet: ["", "~CAP_KILL CAP_CHOWN"],
    };
    const spec = {
      Unit: { Wants: "none.service" },
      Service,
      Install: { WantedBy: "multi-user.target" },
    };
    expect((await store.apply("json", unit("Service", "valid", spec))).warnings).toBeUndefined();
  });

  test("that names a missing target is a warning until that is applied", async () => {
    const store = await openStore({ root: machine.root });
    const spec = { ...sleeps, Install: { WantedBy: "later.target" } };
    const { warnings } = await store.apply("json", unit("Service", "early", spec));
    expect(warnings).toEqual([expect.stringContaining("later.target")]);
    expect(store.diagnostics()["warnings"]).toEqual(warnings);
    await store.apply("json", unit("Target", "later", {}));
    expect(store.diagnostics()["warnings"]).toBeUndefined();
  });

  test.for([
    "ExecStart: true",
    "ExecStartPre: [/bin/true, false]",
    "SyslogIdentifier: on",
    "SyslogIdentifier: 1_000",
    "User: 0100",
    "Group: n",
    "CoredumpFilter: 0x33",
    "StandardOutput: null",
  ])("that YAML would change is refused: %s", async (line) => {
    const store = await openStore({ root: machine.root });
    await expect(store.apply("yaml", withLine(line))).rejects.toMatchObject({
      code: "invalid_manifest",
      field: `spec.Service.${line.split(":")[0]}`,
      message: expect.stringContaining("in quotes"),
    });
  });

  test.for([
    ["ExecStart: 'true'", "ExecStart=true"],
    ["SyslogIdentifier: yes", "SyslogIdentifier=yes"],
    ["User: 1000", "User=1000"],
    ["DynamicUser: on", "DynamicUser=yes"],
    ["ProtectSystem: true", "ProtectSystem=yes"],
    ["LimitNOFILE: 65_536", "LimitNOFILE=65536"],
  ] as const)("that keeps its meaning is written: %s", async ([line, written]) => {
    const store = await openStore({ root: machine.root });
    const { ref } = await store.apply("yaml", withLine(line));
    expect(readFileSync(machine.path(`${ref.name}.service`), "utf8")).toContain(`\n${written}\n`);
  });

  test("that the first release accepted is restored as it wrote it, and is a warning afterwards", async () => {
    const body = withLine("SyslogIdentifier: on", "released");
    await using source = await createInMemoryBackend();
    await source.apply("yaml", body);
    const store = await openStore({ root: machine.root });
    await store.restore(await source.snapshot());
    expect(await machine.show("released", "SyslogIdentifier")).toBe("yes");
    expect((await store.apply("yaml", body)).warnings).toEqual([
      expect.stringContaining("in quotes"),
    ]);
  });
});

test("a boolean needs no quotes in a newer setting whose name ends like that of a text", () => {
  const keys = ["ProtectControlGroups", "SetLoginEnvironment", "SupplementaryGroups"];
  // systemd 257 prints this type for settings that accept a boolean or a word.
  const settings = new Map([["Service", new Map(keys.map((key) => [key, "OTHER"]))]]);
  const Service = Object.fromEntries(keys.map((key) => [key, true]));
  const ref = service("new");
  const payload = unit("Service", "new", { Service });
  const entry = {
    ref,
    revision: "1" as Revision,
    envelope: encodeEnvelope({ ref, format: "json", payload }),
  };
  expect(retypedFields(entry, settings)).toEqual(["spec.Service.SupplementaryGroups"]);
});
