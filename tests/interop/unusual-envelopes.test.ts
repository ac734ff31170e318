/** A system that interprets manifests accepts few envelopes, and returns those unchanged too. */

import { decodeEnvelope, encodeEnvelope, encodeSnapshot, type ResourceRef } from "@engenho/sdk";
import { startSystemd } from "@engenho/testbed";
import { assert, expect, test } from "vitest";
import * as kube from "../../packages/backend-kube/test/support.ts";
import * as nomad from "../../packages/backend-nomad/test/support.ts";
import * as systemd from "../../packages/backend-systemd/test/support.ts";
import { expectRoundTrip } from "./round-trip.ts";

const plane = await kube.controlPlane();
const sandbox = nomad.sandboxes();

/** JSON without a format, JSON that is labelled as YAML, and YAML as Windows saves it. */
function variantsOf(refOf: (name: string) => ResourceRef, jsonOf: (name: string) => Uint8Array) {
  const fromWindows = Buffer.concat([Buffer.from("\uFEFF# note\r\n---\r\n"), jsonOf("c")]);
  return [
    encodeEnvelope({ ref: refOf("a"), payload: jsonOf("a") }),
    encodeEnvelope({ ref: refOf("b"), format: "yaml", payload: jsonOf("b") }),
    encodeEnvelope({ ref: refOf("c"), format: "yaml", payload: fromWindows }),
  ];
}

function jobWithVariable(name: string, argument: string, value: string) {
  const variable = Buffer.from(`variable "v" { default = "${value}" }\n`);
  return Buffer.concat([variable, nomad.jobFile(name, { job: `${argument} = var.v` })]);
}

test.skipIf(nomad.server === undefined)("Nomad", async () => {
  const box = await sandbox();
  const inHcl = (name: string, payload: Uint8Array) =>
    encodeEnvelope({ ref: box.ref(name), format: "hcl", payload });
  await expectRoundTrip(
    () => box.open(),
    [
      inHcl("a", jobWithVariable("a", "namespace", box.namespace)),
      inHcl("b", jobWithVariable("label", "id", "b")),
      encodeEnvelope({ ref: box.ref("c"), payload: nomad.jobFile("c") }),
      encodeEnvelope({ ref: box.ref("d"), payload: nomad.jsonJob({ ID: "d" }) }),
    ],
  );
});

test.skipIf(nomad.server === undefined)(
  "Nomad, with an expression but no stored envelope",
  async () => {
    const box = await sandbox();
    const store = await box.open();
    await store.apply("hcl", nomad.jobFile("web"));
    const { Meta } = await box.job("web");
    const source = jobWithVariable("old", "namespace", box.namespace);
    await box.register({ ...(await box.parse(source)), Meta }, source);
    expect(await nomad.shown(await box.open(), "old")).toEqual(nomad.asHcl(source));
  },
);

test.skipIf(plane === undefined)(
  "Kubernetes, which takes envelopes only in a restore",
  async () => {
    const envelopes = variantsOf(kube.refOf, (name) =>
      kube.json({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "default" } }),
    );
    assert(plane);
    const entries = envelopes.map((envelope) => ({ ref: decodeEnvelope(envelope).ref, envelope }));
    await (await kube.open(plane)).restore(encodeSnapshot(entries));
    const store = await kube.open(plane);
    expect(await store.snapshot()).toEqual(encodeSnapshot(entries));
    const { items } = await store.list("ConfigMap", undefined, "yaml");
    expect(items.slice(1).map(({ body }) => Buffer.from(body))).toEqual(
      envelopes.slice(1).map((envelope) => Buffer.from(decodeEnvelope(envelope).payload)),
    );
  },
);

test.skipIf(systemd.problem !== undefined)("systemd", async () => {
  await using machine = await startSystemd();
  const options = { root: machine.root, directory: systemd.makeDirectory() };
  const envelopes = variantsOf(systemd.service, (name) =>
    systemd.unit("Service", name, systemd.sleeps),
  );
  await expectRoundTrip(() => systemd.openStore(options), envelopes);
});
