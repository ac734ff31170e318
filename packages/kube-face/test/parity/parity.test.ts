/**
 * The same tests run against this server and against a real kube-apiserver, which decides what is
 * correct.
 */

import { createInMemoryBackend } from "@engenho/sdk";
import { etcd, kubeApiserver, serverForTests, startControlPlane } from "@engenho/testbed";
import { afterAll, describe } from "vitest";
import { createKubeFace } from "../../src/index.ts";
import { applyRefusalTests } from "./apply-refusals.ts";
import { applyTests } from "./apply.ts";
import { blankTests } from "./blanks.ts";
import { celFunctionTests } from "./cel-functions.ts";
import { celLibraryTests } from "./cel-libraries.ts";
import { celParserTests } from "./cel-parsers.ts";
import { Client } from "./client.ts";
import { customResourceTests } from "./custom-resources.ts";
import { decodingTests } from "./decoding.ts";
import { definitionTests } from "./definitions.ts";
import { differentialTests } from "./differential.ts";
import { generatedTests } from "./generated/generated.ts";
import { looserTests } from "./looser.ts";
import { managedTests } from "./managed.ts";
import { mistakeTests } from "./mistakes.ts";
import { orphanTests } from "./orphans.ts";
import { patchTests } from "./patches.ts";
import { recentApiTests } from "./recent-api.ts";
import { retentionTests } from "./retention.ts";
import { serverValueTests } from "./server-values.ts";
import { serviceTests } from "./services.ts";
import { uidTests } from "./uids.ts";
import { wireTests } from "./wire.ts";

const server = await serverForTests(kubeApiserver);
const storage = await serverForTests(etcd);
const plane = server && storage && (await startControlPlane({ server, etcd: storage }));
const store = await createInMemoryBackend();
const face = await createKubeFace(store, { requireNamespaces: true });

afterAll(async () => {
  await face.close();
  await store.close();
  await plane?.close();
});

const simulated = new Client(face);
const real = new Client(plane ? { url: plane.endpoint, ca: plane.ca, token: plane.token } : face);

for (const [name, client] of Object.entries({ "this server": simulated, "kube-apiserver": real })) {
  describe.skipIf(client === real && !plane)(`on ${name}`, () => {
    describe("wire protocol", () => {
      wireTests(client);
    });
    describe("patches", () => {
      patchTests(client);
    });
    describe("server-side apply", () => {
      applyTests(client);
      applyRefusalTests(client);
    });
    describe("custom resources", () => {
      customResourceTests(client);
    });
    describe("CEL functions", () => {
      celFunctionTests(client);
      celLibraryTests(client);
    });
    describe("dependents", () => {
      orphanTests(client);
    });
    describe("definitions", () => {
      definitionTests(client);
    });
    describe("recent additions", () => {
      recentApiTests(client);
    });
    describe("malformed values", () => {
      decodingTests(client);
    });
    describe("values that the server decides", () => {
      serverValueTests(client);
    });
    describe("uids", () => {
      uidTests(client);
    });
    describe("blank fields", () => {
      blankTests(client);
    });
    describe("Services", () => {
      serviceTests(client);
    });
    describe("no lost or returning data", () => {
      retentionTests(client);
    });
    describe("a controller's mistakes", () => {
      mistakeTests(client);
    });
  });
}

describe.skipIf(!plane)("both servers", () => {
  differentialTests(simulated, real);
  celParserTests(simulated, real);
  generatedTests(simulated, real);
});
describe.skipIf(!plane)("looser than a cluster", () => {
  looserTests(simulated, real);
});
describe.skipIf(!plane)("in front of a cluster", () => {
  managedTests(plane?.kubeconfig ?? "", real);
});
