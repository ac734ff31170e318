/** Which Pods are accepted, and what the errors and warnings say. No systemd is needed. */

import { readJson } from "@engenho/sdk";
import { expect, test } from "vitest";
import type { Mapping } from "../src/manifest.ts";
import { expand } from "../src/pods/spec/expansion.ts";
import { readPodSpec } from "../src/pods/spec/pod-spec.ts";

const container = { name: "a", image: "a" };

function read(spec: object, fields: object = {}) {
  const json = JSON.stringify({ spec: { containers: [{ ...container, ...fields }], ...spec } });
  return readPodSpec(readJson(Buffer.from(json)) as Mapping, {
    hostname: "Node",
    runtime: "podman",
  });
}

test("a cluster's defaults, and fields that ask for nothing, change nothing and give no warning", () => {
  const defaults = {
    dnsPolicy: "ClusterFirst",
    schedulerName: "default-scheduler",
    restartPolicy: "Always",
    securityContext: {},
    serviceAccount: "default",
    serviceAccountName: "default",
    automountServiceAccountToken: false,
    enableServiceLinks: true,
    priority: 0,
    preemptionPolicy: "PreemptLowerPriority",
    nodeName: "node",
    hostNetwork: false,
    hostIPC: false,
    hostUsers: true,
    tolerations: [],
    imagePullSecrets: [],
    runtimeClassName: "",
    os: { name: "linux" },
  };
  const containerDefaults = {
    terminationMessagePath: "/dev/termination-log",
    terminationMessagePolicy: "File",
    resources: { limits: { memory: 0 } },
    securityContext: { privileged: false },
    readinessProbe: {},
    lifecycle: {},
    tty: false,
  };
  expect(read(defaults, containerDefaults)).toEqual({ spec: read({}).spec, warnings: [] });
});

test("hints for a cluster are accepted with a warning each", () => {
  const hints = {
    nodeSelector: { disk: "ssd" },
    affinity: { nodeAffinity: {} },
    tolerations: [{ operator: "Exists" }],
    subdomain: "shop",
    serviceAccountName: "robot",
  };
  expect(
    read(hints).warnings.map((line) => /^spec\.(\w+) has no effect: /.exec(line)?.[1]),
  ).toEqual(Object.keys(hints));
});

test.for([
  [".5", 0.5],
  ["500m", 0.5],
  ["1e3", 1_000],
  ["1.5Gi", 1.5 * 2 ** 30],
  ["2k", 2_000],
] as const)("the quantity %s is read", ([cpu, amount]) => {
  expect(
    read({}, { resources: { limits: { cpu } } }).spec.containers[0]?.resources.limits.cpu,
  ).toBe(amount);
});

test.for([
  ["$(A) $$(A) $$ $(B)", "x $(A) $ $(B)"],
  ["$(cat /tmp/$$.pid) $(dirname $(A))", "$(cat /tmp/$$.pid) $(dirname $(A))"],
  ["$(A $$", "$(A $"],
] as const)("%s expands as in Kubernetes", ([template, text]) => {
  expect(expand(template, new Map([["A", { text: "x", isSecret: false }]]))).toMatchObject({
    text,
  });
});

test("one error names every refused field", () => {
  const spec = {
    hostIPC: true,
    restartPolicy: "Sometimes",
    volumes: [{ name: "v", nfs: { path: "/" } }],
  };
  expect(() => read(spec, { lifecycle: { preStop: {} } })).toThrow(
    "spec.restartPolicy must be Always or OnFailure or Never; spec.hostIPC, spec.containers[0].lifecycle, spec.volumes[0].nfs are not supported",
  );
});

const secret = { name: "A", valueFrom: { secretKeyRef: { name: "s", key: "a" } } };
const mount = (fields: object) => ({ volumeMounts: [{ name: "v", mountPath: "/v", ...fields }] });
const volume = (fields: object) => ({ volumes: [{ name: "v", ...fields }] });

test.for<[string, object, object?]>([
  ["containers", { containers: [] }],
  ["containers[0].name", { initContainers: [container] }],
  ["nodeName", { nodeName: "another" }],
  ["dnsPolicy", { dnsPolicy: "None" }],
  ["hostUsers", { hostUsers: false }],
  [
    "initContainers[0].restartPolicy",
    { initContainers: [{ name: "b", image: "b", restartPolicy: "Always" }] },
  ],
  ["volumes[0].emptyDir", volume({ hostPath: { path: "/a" }, emptyDir: { medium: "Memory" } })],
  [
    "volumes[0].secret.items[0].path",
    volume({ secret: { secretName: "s", items: [{ key: "a", path: "a/../../b" }] } }),
  ],
  [
    "volumes[0].projected.sources[0].serviceAccountToken",
    volume({ projected: { sources: [{ serviceAccountToken: { path: "t" } }] } }),
  ],
  ["schedulingGroup", { schedulingGroup: { podGroupName: "a" } }],
  ["evictionResponders", { evictionResponders: [{ name: "example.com/a" }] }],
  ["volumes[0].emptyDir.mode", volume({ emptyDir: { mode: 0o700 } })],
  ["volumes[0].secret.defaultUser", volume({ secret: { secretName: "s", defaultUser: 0 } })],
  [
    "volumes[0].configMap.items[0].user",
    volume({ configMap: { name: "c", items: [{ key: "a", path: "a", user: 1_000 }] } }),
  ],
  [
    "containers[0].volumeMounts[0].bindMountOptions",
    volume({}),
    mount({ bindMountOptions: ["noexec"] }),
  ],
  [
    "containers[0].livenessProbe.httpGet.protocol",
    {},
    { livenessProbe: { httpGet: { port: 80, protocol: "HTTP2" } } },
  ],
  ["containers[0].image", {}, { image: "--privileged" }],
  ["containers[0].args", {}, { args: ["a\0"] }],
  ["containers[0].args", {}, { args: ["$(B)"], env: [secret, { name: "B", value: "$(A)" }] }],
  [
    "containers[0].env[0].valueFrom.fieldRef.fieldPath",
    {},
    { env: [{ name: "A", valueFrom: { fieldRef: { fieldPath: "spec" } } }] },
  ],
  ["containers[0].volumeMounts[0].name", {}, mount({})],
  ["containers[0].volumeMounts[0].subPath", volume({}), mount({ subPath: "../a" })],
  ["containers[0].ports[0].hostPort", {}, { ports: [{ containerPort: 80, hostPort: 80_800 }] }],
  ["containers[0].livenessProbe", {}, { livenessProbe: { grpc: { port: 1 } } }],
  ["containers[0].livenessProbe.httpGet.port", {}, { livenessProbe: { httpGet: { port: "web" } } }],
  [
    "containers[0].resources.limits.example.com/gpu",
    {},
    { resources: { limits: { "example.com/gpu": 1 } } },
  ],
  [
    "containers[0].securityContext.allowPrivilegeEscalaton",
    {},
    { securityContext: { allowPrivilegeEscalaton: false } },
  ],
])("what would not be run is refused: spec.%s", ([field, spec, fields]) => {
  expect(() => read(spec, fields)).toThrow(
    expect.objectContaining({ code: "invalid_manifest", field: `spec.${field}` }),
  );
});
