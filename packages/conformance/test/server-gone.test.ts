/** A server that has gone stops the run, and its errors get no advice about keys. */

import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { createObjectStoreBackend, type ObjectStore } from "@engenho/sdk/object-store";
import { expect, onTestFinished, test } from "vitest";
import { fail } from "../src/checks/assertions.ts";
import { runSuite, type Subject } from "../src/index.ts";
import { refusesConnections, ServerMonitor } from "../src/run/server-monitor.ts";
import { outcomeOf } from "../src/verdict/outcome.ts";
import { fakeSubject, requirement, runOne } from "./support/fake-backend.ts";
import { runCommand } from "./support/run-command.ts";
import { runVitest } from "./support/run-vitest.ts";

async function startServer() {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  return { server, endpoint: { host: "127.0.0.1", port: (server.address() as AddressInfo).port } };
}

test("the run keeps earlier failures, and names the last fault", async () => {
  const { server, endpoint } = await startServer();
  const suite = [
    requirement("T-1", () => fail("a bug")),
    requirement("T-2", (context) => {
      context.recordFault("half of request 1 arrived");
      server.close();
    }),
    requirement("T-3", () => fail("no connection")),
    requirement("T-4", () => {}),
  ];
  const report = await runSuite([fakeSubject({ endpoint })], suite, { concurrency: 1 });
  const outcomes = report.subjects[0]?.requirements.map(outcomeOf);
  expect(outcomes).toEqual(["failed", "passed", "not-run", "not-run"]);
  expect(report.error).toMatch(/has gone.* in T-2 \(half of request 1 arrived\)/);
  expect(report.exitStatus).toBe(2);
});

test("an outage that a hook may have caused is waited for", async () => {
  const { server, endpoint } = await startServer();
  const monitor = new ServerMonitor(fakeSubject({ disconnect: async () => {} }), endpoint, 60_000);
  const attempt = { problems: [{ failureKind: "assertion", message: "a bug" } as const] };
  server.close();
  const reviewing = monitor.review(
    attempt,
    requirement("T-1", () => {}),
    monitor.gone,
  );
  expect(await refusesConnections(endpoint)).toBe(true);
  server.listen(endpoint);
  expect([await reviewing, monitor.error]).toEqual([attempt, undefined]);
});

test("an endpoint at which nothing ever listened excuses no failure", async () => {
  const { server, endpoint } = await startServer();
  server.close();
  expect(await runOne(() => fail("a bug"), fakeSubject({ endpoint }))).toMatchObject({
    status: "failed",
  });
});

test("the command says it once, and suggests no known failure", async () => {
  const args = ["test/fixtures/mortal-server.ts", "--filter", "CORE-044"];
  const { status, stdout, stderr } = await runCommand(args);
  expect((stdout + stderr).match(/has gone/g)).toHaveLength(1);
  expect(stdout).not.toMatch(/Not conformant|--known-failure/);
  expect(status).toBe(2);
});

test("vitest fails the block, and none of its tests", async () => {
  const { status, output, results } = await runVitest(["mortal.ts"]);
  expect(output).toContain("the server of mortal has gone");
  expect([status, ...results.map((each) => each.status)]).toEqual([1, "skipped", "skipped"]);
});

/** Why the first store of a subject with these methods does not open. */
function refusalOf(methods: Partial<ObjectStore>, parts: Partial<Subject> = {}): Promise<unknown> {
  const objects: ObjectStore = {
    get: async () => undefined,
    list: async () => ({ keys: [] }),
    create: async () => true,
    remove: async () => {},
    ...methods,
  };
  const open: Subject["open"] = () => createObjectStoreBackend(objects, { name: "objects" });
  return runOne(() => {}, fakeSubject({ open, ...parts })).catch((error: Error) => error.message);
}

test("a server that was never started is named as the cause", async () => {
  const { server, endpoint } = await startServer();
  server.close();
  const error = Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" });
  const refusal = await refusalOf({ get: () => Promise.reject(error) }, { endpoint });
  expect(refusal).toContain("its server refuses connections: start it");
  expect(refusal).not.toContain("missing key");
});

test.concurrent.each([
  ["GET failed with 502", false],
  ["503: upstream not found", false],
  ["socket hang up", false],
  ["getaddrinfo ENOTFOUND bucket", false],
  ["GET failed with 404", true],
  ["NoSuchKey", true],
])("for the error '%s', advice about missing keys is %s", async (message, isGiven) => {
  const refusal = await refusalOf({ get: () => Promise.reject(new Error(message)) });
  expect(refusal).toContain(message);
  expect(String(refusal).includes("return undefined instead")).toBe(isGiven);
});

test("a listing of another store's keys is not blamed on conditional writes", async () => {
  const refusal = await refusalOf({ list: async () => ({ keys: ["engenho-format"] }) });
  expect(refusal).toContain("`list` returned");
  expect(refusal).not.toContain("conditional writes");
  expect(await refusalOf({})).toContain("conditional writes");
});
