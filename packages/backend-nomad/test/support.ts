/** Helpers for tests on a real Nomad. */

import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { promisify } from "node:util";
import { BackendError, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { onlyVisible } from "@engenho/sdk/internal";
import {
  type FoundServer,
  type Nomad,
  nomad as nomadKind,
  type NomadOptions,
  type NomadRequest,
  serverForTests,
  startNomad,
} from "@engenho/testbed";
import { afterAll, onTestFinished } from "vitest";
import { createNomadBackend, type NomadBackendOptions } from "../src/index.ts";
import type { Job } from "../src/jobs/job.ts";

export const server: FoundServer | undefined = await serverForTests(nomadKind);

/** A namespace that only one test uses. */
export interface Sandbox {
  readonly cluster: Nomad;
  readonly namespace: string;
  /** Opens a handle that is limited to the namespace. It is closed when the test ends. */
  open(options?: Partial<NomadBackendOptions>): Promise<StoreBackend>;
  ref(name: string): ResourceRef;
  /** Sends a request in the namespace, as another client would. */
  readonly request: NomadRequest;
  job(id: string): Promise<Job>;
  /** Registers a job as another client would, with an HCL source or with none. */
  register(job: object, source?: Uint8Array): Promise<void>;
  /** Parses a job file on the server. */
  parse(file: Uint8Array): Promise<Partial<Job>>;
  /** Runs the `nomad` command in the namespace, and returns its output. */
  command(
    args: readonly string[],
    input?: Uint8Array,
    variables?: NodeJS.ProcessEnv,
  ): Promise<string>;
}

/**
 * Returns a function that creates sandboxes in one cluster. The cluster starts on first use and
 * stops after the file's tests.
 */
export function sandboxes(options: NomadOptions = {}): () => Promise<Sandbox> {
  let started: Promise<Nomad> | undefined;
  let count = 0;
  afterAll(async () => (await started)?.close());
  return async () => {
    const cluster = await (started ??= startNomad({ ...options, server }));
    const namespace = `test${count++}`;
    await cluster.request("POST", "namespace", { Name: namespace });
    return sandboxIn(cluster, namespace);
  };
}

function sandboxIn(cluster: Nomad, namespace: string): Sandbox {
  const { address } = cluster;
  const request: NomadRequest = (method, path, body) =>
    cluster.request(method, `${path}${path.includes("?") ? "&" : "?"}namespace=${namespace}`, body);
  return {
    cluster,
    namespace,
    request,
    open: (options) => open({ address, namespace, ...options }),
    ref: (name) => ({ kind: "Job", name, namespace }),
    job: (id) => request("GET", `job/${encodeURIComponent(id)}`),
    async register(job, source) {
      const Submission = source && { Format: "hcl2", Source: decode(source) };
      await request("POST", "jobs", { Job: { ...job, Namespace: namespace }, Submission });
    },
    parse: (file) => request("POST", "jobs/parse", { JobHCL: decode(file) }),
    async command(args, input, variables) {
      const env = { ...variables, NOMAD_ADDR: address, NOMAD_NAMESPACE: namespace };
      const running = promisify(execFile)(server?.path ?? "", args, { env });
      running.child.stdin?.end(input);
      return (await running).stdout;
    },
  };
}

/** The job capabilities of the documented policy. */
export const jobRights = 'capabilities = ["list-jobs", "read-job", "submit-job", "parse-job"]';

/**
 * Creates a token with these rights in a namespace, which may be a pattern, and with any other
 * rules.
 */
export async function tokenWith(
  box: Sandbox,
  rights: string,
  namespace: string = box.namespace,
  otherRules = "",
): Promise<string> {
  const Name = randomUUID();
  const Rules = `namespace "${namespace}" {\n${rights}\n}\n${otherRules}`;
  await box.cluster.request("POST", `acl/policy/${Name}`, { Name, Rules });
  const token = { Type: "client", Policies: [Name] };
  return (await box.cluster.request<{ SecretID: string }>("POST", "acl/token", token)).SecretID;
}

/** Opens a store that is closed when the test ends. */
export async function open(options: NomadBackendOptions): Promise<StoreBackend> {
  const backend = await createNomadBackend({ timeoutMs: 60_000, ...options });
  onTestFinished(() => backend.close());
  return backend;
}

/** Extra lines for the blocks of a job file, and the shell script that its task runs. */
interface JobFileParts {
  readonly job?: string;
  readonly group?: string;
  readonly script?: string;
}

/** A job in HCL with the group `all` and one `raw_exec` task. */
export function jobFile(name: string, parts: JobFileParts = {}): Uint8Array {
  const { job = "", group = "", script = "exec sleep 100" } = parts;
  return new TextEncoder().encode(`job "${name}" {
  ${job}
  group "all" {
    ${group}
    task "one" {
      driver = "raw_exec"
      config {
        command = "/bin/sh"
        args    = ["-c", "${script}"]
      }
      resources {
        cpu    = 20
        memory = 16
      }
    }
  }
}
`);
}

/** A job in Nomad's JSON. */
export function jsonJob(fields: object): Uint8Array {
  const TaskGroups = [{ Name: "all", Tasks: [{ Name: "one", Driver: "raw_exec" }] }];
  return new TextEncoder().encode(JSON.stringify({ Job: { TaskGroups, ...fields } }));
}

export function decode(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

/** The format and text that the store shows for a job, or undefined if it does not have the job. */
export async function shown(
  store: StoreBackend,
  name: string,
): Promise<{ readonly format: string; readonly text: string } | undefined> {
  const { items } = await store.list("Job", undefined, "hcl", onlyVisible({}));
  const found = items.find(({ ref }) => ref.name === name);
  return found && { format: found.format, text: decode(found.body) };
}

/** What {@link shown} returns for this job file. */
export function asHcl(file: Uint8Array): { readonly format: string; readonly text: string } {
  return { format: "hcl", text: decode(file) };
}

/** Returns the BackendError that the promise rejects with. */
export async function failureOf(promise: Promise<unknown>): Promise<BackendError> {
  const error = await promise.then(
    () => new Error("expected a rejection"),
    (reason: unknown) => reason,
  );
  if (BackendError.is(error)) return error;
  throw error;
}
