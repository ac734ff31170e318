/**
 * CORE-038, CORE-039 and CORE-069: Nomad jobs in HCL, which are identified without being changed or
 * evaluated.
 */

import {
  assertBytes,
  assertEqual,
  assertReference,
  assertRejects,
  show,
} from "../../checks/assertions.ts";
import { Fixtures } from "../../checks/fixtures/fixtures.ts";
import {
  acceptsClusterScope,
  keepsBytes,
  maxBodyBytesOf,
} from "../../checks/fixtures/kind-capabilities.ts";
import type { Context } from "../../stores/context.ts";
import { allOf, type Condition, condition } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

const encoder = new TextEncoder();

const acceptsJobs: Condition = condition("the backend accepts jobs in `hcl`", (...setup) =>
  new Fixtures(...setup).accepts("hcl"),
);

/** Whether the backend also accepts jobs that could not run. */
const acceptsAnyJob: Condition = allOf(
  acceptsJobs,
  condition("the subject has no `manifest`", (...setup) => !new Fixtures(...setup).isBrought),
);

export const jobRequirements: readonly Requirement[] = inSection("references", [
  coreMust({
    id: "CORE-038",
    title:
      "A Nomad job in HCL has the kind `Job`, its `id` (or else its label) as the name, and its `namespace`. Text in nested blocks, strings, heredocs and comments does not affect the reference.",
    why: "A job stored under a name taken from a task or a comment cannot be found again.",
    fix: "Use the SDK's HCL adapter, or read `id` and `namespace` only from the top level of the `job` block.",
    appliesTo: acceptsAnyJob,
    check: jobsAreFound,
  }),
  coreMust({
    id: "CORE-039",
    title:
      "A job in HCL whose `id` or `namespace` is an expression is rejected with `invalid_manifest`, with that argument as `field`, and nothing is written.",
    why: "Nomad evaluates the expression later. Guessing its value would store the job under the wrong name.",
    fix: "Reject an `id` or `namespace` that is not a plain string or null.",
    appliesTo: acceptsJobs,
    check: expressionsAreRejected,
  }),
  coreMust({
    id: "CORE-069",
    section: "get",
    title:
      "A job in HCL is returned with its comments, whitespace, line endings and byte order mark unchanged.",
    why: "People write and review jobs, and their comments and layout matter.",
    fix: "Keep the original bytes. Do not trim, reformat, convert line endings or strip the byte order mark.",
    appliesTo: allOf(
      acceptsAnyJob,
      condition("the `fidelity` of jobs is `bytes`", (capabilities) =>
        keepsBytes(capabilities, "Job"),
      ),
    ),
    check: jobsComeBackExactly,
  }),
]);

/** Job files, each with its expected name and namespace. */
const jobs: readonly (readonly [body: string, name: string, namespace: string | null])[] = [
  ['job "labelled" {\n  namespace = "default"\n}\n', "labelled", "default"],
  ['job bare {\n  namespace = "default"\n}\n', "bare", "default"],
  ['job "one-line" { namespace = "default" }', "one-line", "default"],
  ['job "display" {\n  namespace = "default"\n  id = "identified"\n}\n', "identified", "default"],
  ['job "null-id" {\n  id = null\n  namespace = "default"\n}\n', "null-id", "default"],
  [
    'variable "job" {\n  default = "job \\"wrong\\" {"\n}\njob "beside" {\n  namespace = "default"\n}\n',
    "beside",
    "default",
  ],
  [
    '# job "wrong" {\n/* namespace = "wrong" */\njob "commented" {\n  // namespace = "wrong"\n  namespace /* = "wrong" */ = "default" # "wrong"\n}\n',
    "commented",
    "default",
  ],
  [
    'job "nested" {\n  vault {\n    namespace = "wrong"\n    id = "wrong"\n  }\n  a = { namespace = "wrong" }\n  consul { namespace = "wrong" }\n  namespace = "default"\n}\n',
    "nested",
    "default",
  ],
  [
    'job "quoted" {\n  a = "}\\nnamespace = \\"wrong\\" ${"}"} %{ if true }{%{ endif } $${"\n  b = <<EOF\n}\nnamespace = "wrong" ${ "}" } $${\n  EOFF\nEOF\n  namespace = "default"\n}\n',
    "quoted",
    "default",
  ],
  ['job "escaped" {\r\n  namespace = "d\\u0065fault"\r\n}\r\n', "escaped", "default"],
  ['job "nowhere" {\n  vault {\n    namespace = "wrong"\n  }\n}\n', "nowhere", null],
  ['job "before" {\n}\nlocals {\n  namespace = "wrong"\n  id = "wrong"\n}\n', "before", null],
  [`job "long" {\n  # ${"x".repeat(9_000)}\n  id = "late"\n}\n`, "late", null],
  [`job "long" {\n  # ${"x".repeat(9_000)}\n  id = "last"\n}\n`, "last", null],
  ['job "empty" {\n  namespace = ""\n}\n', "empty", null],
];

async function jobsAreFound({ backend, capabilities }: Context): Promise<void> {
  for (const [body, name, namespace] of jobs) {
    if (namespace === null && !acceptsClusterScope(capabilities, "Job")) continue;
    if (body.length > maxBodyBytesOf(capabilities, "Job")) continue;
    const expected = { kind: "Job", name, ...(namespace === null ? {} : { namespace }) };
    const { ref } = await backend.apply("hcl", encoder.encode(body));
    assertReference(ref, expected, `apply of ${show(body)}`);
    assertReference((await backend.get(expected, "hcl")).ref, expected, `get of ${name}`);
  }
}

async function expressionsAreRejected({ backend }: Context): Promise<void> {
  const expressions = [
    "var.place",
    '"${var.place}"',
    '"%{ if true }a%{ endif }"',
    'lower("A")',
    '"a" == "b" ? "c" : "d"',
    "5",
    "<<EOF\na\nEOF",
  ];
  for (const argument of ["namespace", "id"]) {
    for (const expression of expressions) {
      const body = `job "evaluated" {\n  ${argument} = ${expression}\n}\n`;
      await assertRejects(
        backend.apply("hcl", encoder.encode(body)),
        "invalid_manifest",
        `apply of a job with ${argument} = ${expression}`,
        { outcome: "none", field: `job.${argument}` },
      );
    }
  }
  assertEqual(backend.resourceCount(), 0, "resourceCount after the rejected applies");
  const { items } = await backend.list("Job", undefined, "hcl");
  assertEqual(items, [], "jobs listed after the rejected applies");
}

async function jobsComeBackExactly({ backend }: Context): Promise<void> {
  const job =
    '# ü\njob   "exact"{ /* a */\n\tnamespace="default"  \n\n  b = <<-EOF\n  c\t\nEOF\n}\n//';
  for (const text of [job, job.replaceAll("\n", "\r\n"), `\ufeff${job}\n\n`]) {
    const body = encoder.encode(text);
    const { ref } = await backend.apply("hcl", body);
    assertBytes((await backend.get(ref, "hcl")).body, body, "get of a job in HCL");
    const { items } = await backend.list("Job", undefined, "hcl");
    assertBytes(items[0]?.body ?? new Uint8Array(0), body, "list of a job in HCL");
  }
}
