/** Every shipped backend, with the same samples. Importing this module starts their servers. */

import assert from "node:assert/strict";
import { type Sample, samplesFrom, type Subject } from "@engenho/conformance";
import directory from "../../packages/backend-fs/conformance.ts";
import nomad from "../../packages/backend-nomad/conformance.ts";
import postgres from "../../packages/backend-postgres/conformance.ts";
import etcd from "../../packages/backend-raft/conformance.ts";
import units, { supervisedSubject as pods } from "../../packages/backend-systemd/conformance.ts";
import memory from "../../packages/conformance/subjects/in-memory.ts";
import { kube } from "./kube-subject.ts";

const service = `apiVersion: systemd.engenho.dev/v1
kind: Service
metadata: { name: report, namespace: shop } # This comment must survive.
spec: { Service: { Type: oneshot, ExecStart: /bin/true } }
`;

/** It waits for a ConfigMap that is never stored, so it needs no container runtime. */
const pod = `apiVersion: v1
kind: Pod
metadata: { name: waiting, namespace: shop }
spec:
  containers: [{ name: a, image: a }]
  volumes: [{ name: a, configMap: { name: never } }]
`;

const examples = samplesFrom(new URL("../../examples/manifests", import.meta.url));

const samples: readonly Sample[] = [
  // Nomad and systemd hold these kinds, but cannot run every example of them.
  ...examples.filter(({ name }) => !/^(job|pod)-/.test(name)),
  ...(nomad.samples ?? []),
  { name: "unit", format: "yaml", body: Buffer.from(service) },
  { name: "pod", format: "yaml", body: Buffer.from(pod) },
];

const subjects: Readonly<Record<string, Subject>> = {
  "in-memory": memory,
  filesystem: directory,
  "etcd-raft": etcd,
  postgres,
  "kube-apiserver": kube,
  "nomad-http": nomad,
  "systemd-dbus": units,
  "supervised-systemd": pods,
};

/** The subject of the backend with this name. Its `open` checks that name. */
export function subjectOf(name: string): Subject {
  const subject = subjects[name];
  assert(subject !== undefined, `no backend is called ${name}`);
  return {
    ...subject,
    name,
    samples,
    async open(context) {
      const backend = await subject.open(context);
      assert.equal(backend.name, name);
      return backend;
    },
  };
}
