/**
 * No name in a manifest can lead out of the store's directories. If one of these names were
 * accepted, its path would still be inside the test's directory or its machine.
 */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { encodeEnvelope, type Revision } from "@engenho/sdk";
import { startSystemd } from "@engenho/testbed";
import { expect, test } from "vitest";
import { createSupervisedBackend, createSystemdBackend } from "../src/index.ts";
import { type Pod, readPod } from "../src/pods/pod.ts";
import { renderContainerSettings } from "../src/pods/render/container-settings.ts";
import { chooseRuntime } from "../src/pods/runtime.ts";
import { linksIn } from "../src/units/install-section.ts";
import { makeDirectory, problem, sleeps, unit } from "./support.ts";

const container = { name: "a", image: "a" };

function podWith(spec: object): Pod {
  const ref = { kind: "Pod", namespace: "default", name: "a" };
  const payload = Buffer.from(JSON.stringify({ spec: { containers: [container], ...spec } }));
  const envelope = encodeEnvelope({ ref, format: "json", payload });
  const context = { hostname: "node", runtime: chooseRuntime(), prefix: "" };
  return readPod({ ref, revision: "1" as Revision, envelope }, context);
}

function object(kind: string, name: string, namespace: string): Uint8Array {
  return Buffer.from(JSON.stringify({ apiVersion: "v1", kind, metadata: { name, namespace } }));
}

test.for<[string, object]>([
  ["containers[0].name", { containers: [{ ...container, name: "a/../../b" }] }],
  ["volumes[0].name", { volumes: [{ name: "a/../../b" }] }],
  [
    "volumes[0].persistentVolumeClaim.claimName",
    { volumes: [{ name: "v", persistentVolumeClaim: { claimName: "a/../../b" } }] },
  ],
  [
    "volumes[0].configMap.items[0].path",
    { volumes: [{ name: "v", configMap: { name: "c", items: [{ key: "a", path: "/a" }] } }] },
  ],
])("a path in spec.%s is refused", ([field, spec]) => {
  expect(() => podWith(spec)).toThrow(
    expect.objectContaining({ code: "invalid_manifest", field: `spec.${field}` }),
  );
});

test("a path from a variable cannot leave its volume", () => {
  const env = [{ name: "UP", value: ".." }];
  const volumeMounts = [{ name: "v", mountPath: "/v", subPathExpr: "$(UP)/outside" }];
  const pod = podWith({
    containers: [{ ...container, env, volumeMounts }],
    volumes: [{ name: "v" }],
  });
  const settings = pod.spec.containers.map((each) =>
    renderContainerSettings(pod, each, () => undefined),
  );
  expect(settings).toMatchObject([
    {
      problems: [expect.stringContaining("subPathExpr")],
      text: expect.not.stringContaining("outside"),
    },
  ]);
});

test.for([
  ["a.service", "WantedBy=NAME.target"],
  ["a.service", "Alias=NAME.service"],
  ["a@.service", "DefaultInstance=NAME\nWantedBy=b.target"],
] as const)("a path in the Install section of %s makes no link: %j", ([name, settings]) => {
  const linksWith = (value: string) =>
    linksIn(name, `[Install]\n${settings.replace("NAME", value)}\n`);
  expect(linksWith("b")).toHaveLength(1);
  expect(linksWith("b/../../c")).toEqual([]);
});

test.skipIf(problem !== undefined)(
  "a reference with a slash is refused, and writes no file",
  async () => {
    await using machine = await startSystemd();
    const { root } = machine;
    const parent = makeDirectory();
    await using units = await createSystemdBackend({ root, directory: join(parent, "units") });
    await using pods = await createSupervisedBackend({ root, directory: join(parent, "pods") });
    const files = () =>
      [parent, join(root, "etc/systemd/system")].map((path) =>
        readdirSync(path, { recursive: true }),
      );
    const before = files();
    for (const [store, manifest, field] of [
      [units, unit("Service", "a/b", sleeps), "name"],
      [units, unit("Slice", "a/b", {}), "name"],
      [units, unit("DropIn", "a.service.b/c", sleeps), "name"],
      [units, unit("Service", "a", sleeps, "b/c"), "namespace"],
      [pods, object("ConfigMap", "a/b", "default"), "name"],
      [pods, object("ConfigMap", "a", "b/c"), "namespace"],
      [pods, object("Other", "a", "default"), "kind"],
    ] as const) {
      await expect(store.apply("json", manifest)).rejects.toMatchObject({
        code: "invalid_reference",
        field,
      });
    }
    expect(files()).toEqual(before);
  },
);
