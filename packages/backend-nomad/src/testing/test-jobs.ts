/** The jobs that the conformance suite applies. Nomad accepts them, and never runs them. */

import { createHash } from "node:crypto";
import type { ResourceFormat, ResourceRef } from "@engenho/sdk";

/** The job that the suite wants: its reference, and the values to store in it. */
interface JobRequest extends ResourceRef {
  readonly format: ResourceFormat;
  readonly value: string;
  readonly extra?: string;
}

/** No node is in this datacenter, so the jobs stay pending even on a cluster with clients. */
const datacenter = "engenho-conformance";

/**
 * Writes a job whose source has the request's values. They can fill a megabyte, so the parsed job
 * has only their hash.
 */
export function writeTestJob({ format, name, namespace, value, extra }: JobRequest): string {
  const values = { value, ...(extra === undefined ? {} : { extra }) };
  const hash = createHash("sha256").update(JSON.stringify(values)).digest("hex").slice(0, 16);
  if (format === "json") {
    const task = { Name: "only", Driver: "raw_exec", Config: { command: "/bin/true" } };
    const job = {
      ID: name,
      Namespace: namespace,
      Type: "batch",
      Datacenters: [datacenter],
      Meta: { hash },
      TaskGroups: [{ Name: "only", Count: 1, Tasks: [task] }],
    };
    return JSON.stringify({ ...values, Job: job });
  }
  return [
    ...Object.entries(values).map(([key, text]) => `# ${key} = ${quoted(text)}`),
    `job ${quoted(name)} {`,
    ...(namespace === undefined ? [] : [`  namespace = ${quoted(namespace)}`]),
    '  type = "batch"',
    `  datacenters = ["${datacenter}"]`,
    `  meta { hash = "${hash}" }`,
    '  group "only" {',
    '    task "only" {',
    '      driver = "raw_exec"',
    '      config { command = "/bin/true" }',
    "    }",
    "  }",
    "}",
    "",
  ].join("\n");
}

/** Returns the value that {@link writeTestJob} stored in a job. */
export function readTestJob(_: ResourceFormat, body: Uint8Array): string | undefined {
  return /"?value"?\s*[=:]\s*"(\w+)"/.exec(new TextDecoder().decode(body))?.[1];
}

/**
 * HCL accepts JSON's string escapes, but `${` and `%{` start a template unless they are doubled.
 */
function quoted(text: string): string {
  return JSON.stringify(text).replaceAll(/[$%](?=\{)/g, "$&$&");
}
