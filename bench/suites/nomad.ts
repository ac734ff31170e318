/**
 * The Nomad backend on a real server, compared with the two requests that `nomad job run` would
 * need.
 */

import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { createNomadBackend } from "@engenho/backend-nomad";
import { type Nomad, nomad, serverForTests, startNomad } from "@engenho/testbed";
import { callAll } from "@engenho/sdk/internal";
import type { BenchCase, Contestant } from "../src/bench-case.ts";

const server = await serverForTests(nomad);

/** Starts when the first case needs it, and stops when this process exits. */
let started: Promise<Nomad> | undefined;
const cluster = (): Promise<Nomad> => (started ??= startNomad({ server }));

/**
 * Job files with names that have not been used before. The server has no client, so nothing runs.
 */
function newJobFiles(count: number): readonly string[] {
  return Array.from(
    { length: count },
    () => `job "bench-${randomUUID()}" {
  type = "batch"
  group "all" {
    task "one" {
      driver = "raw_exec"
      config { command = "/bin/true" }
    }
  }
}
`,
  );
}

/**
 * Each contestant writes to its own namespace, so that an open store does not process the other
 * contestants' events.
 */
async function newNamespace(): Promise<string> {
  const Name = randomUUID();
  await (await cluster()).request("POST", "namespace", { Name });
  return Name;
}

function applying(clients: number, lock: boolean): Contestant {
  return {
    name: lock ? "Nomad backend" : "Nomad backend, lock: false",
    async open(operations) {
      const { address } = await cluster();
      const store = await createNomadBackend({ address, namespace: await newNamespace(), lock });
      let files: readonly string[] = [];
      return {
        before: () => void (files = newJobFiles(operations)),
        run: () => callAll(files, clients, (file) => store.apply("hcl", Buffer.from(file))),
        close: () => store.close(),
      };
    },
  };
}

function registering(clients: number): Contestant {
  return {
    name: "parse and register",
    note: "sends two plain requests, with no precondition, lock or event stream",
    async open(operations) {
      const { address } = await cluster();
      const namespace = await newNamespace();
      const agent = new Agent({ keepAlive: true });
      const post = async (path: string, body: object): Promise<unknown> => {
        const url = `${address}/v1/${path}?namespace=${namespace}`;
        const sent = request(url, { method: "POST", agent }).end(JSON.stringify(body));
        const [response] = (await once(sent, "response")) as [IncomingMessage];
        const answer = await text(response);
        if (response.statusCode !== 200) throw new Error(answer);
        return JSON.parse(answer);
      };
      const register = async (Source: string): Promise<void> => {
        const Job = await post("jobs/parse", { JobHCL: Source });
        await post("jobs", { Job, Submission: { Source, Format: "hcl2" } });
      };
      let files: readonly string[] = [];
      return {
        before: () => void (files = newJobFiles(operations)),
        run: () => callAll(files, clients, register),
        close: () => agent.destroy(),
      };
    },
  };
}

function applies(clients: number, operations: number): BenchCase {
  return {
    name: `applies of new jobs, ${clients} ${clients === 1 ? "client" : "clients"}`,
    measures: "rate",
    unit: "applies/s",
    operations: { full: operations, small: operations / 2, tiny: 3 },
    rounds: { full: 5, small: 3, tiny: 1 },
    subject: applying(clients, true),
    floor: registering(clients),
    peers: [applying(clients, false)],
  };
}

export const cases: readonly BenchCase[] =
  server === undefined ? [] : [applies(1, 60), applies(16, 160)];
