/** Extracts the resource reference from a Nomad job file. */

import { BackendError, type ResourceRef } from "../contract/index.ts";
import { maxReferenceFieldLength } from "../reference/index.ts";
import { HclText } from "./hcl-text.ts";
import { type HclLiteral, type HclVisitor, walkHcl } from "./hcl-walk.ts";
import { placeOf } from "./manifest-text.ts";

/**
 * Returns the reference of the file's single `job` block. The name is its `id`, or its label if
 * there is no `id`. A null or empty `namespace` means no namespace.
 *
 * This matches Nomad's parser (`normalizeJob` in jobspec2), except that expressions are not
 * evaluated. An `id` or `namespace` that is not a string literal is rejected, because a guess could
 * address a different job than Nomad does.
 *
 * @throws BackendError `invalid_manifest` with line and column. `field` is set unless it is a
 *   syntax error.
 *
 * @example
 * jobReference(encode('job "web" {\n  namespace = "shop"\n}\n'));
 * // { kind: "Job", name: "web", namespace: "shop" }
 */
export function jobReference(body: Uint8Array): ResourceRef {
  const finder = new JobFinder(new HclText(body));
  return finder.find();
}

/** The job arguments that determine its reference. */
type ReferenceArgument = "id" | "namespace";

class JobFinder implements HclVisitor {
  readonly #text: HclText;
  #label: string | undefined;
  /** Whether the walk is in the job's block. */
  #isInJob = false;
  readonly #values = new Map<ReferenceArgument, string>();

  constructor(text: HclText) {
    this.#text = text;
  }

  find(): ResourceRef {
    walkHcl(this.#text, this);
    if (this.#label === undefined) {
      throw new BackendError("invalid_manifest", 'no job block found: expected job "name" { … }', {
        field: "job",
      });
    }
    const ref = { kind: "Job", name: this.#values.get("id") ?? this.#label };
    const namespace = this.#values.get("namespace") ?? "";
    return namespace === "" ? ref : { ...ref, namespace };
  }

  block(type: string, labels: readonly string[], depth: number, at: number): void {
    if (depth === 1 && this.#isInJob && isReferenceArgument(type)) {
      throw this.#invalid(`job.${type}`, `${type} must be an argument, not a block`, at);
    }
    if (depth > 0) return;
    this.#isInJob = type === "job";
    if (!this.#isInJob) return;
    if (this.#label !== undefined)
      throw this.#invalid(
        "job",
        "found a second job block: a manifest must contain exactly one job",
        at,
      );
    const [label] = labels;
    if (label === undefined || label === "" || labels.length > 1)
      throw this.#invalid("job", "a job block must have exactly one label, the job's name", at);
    this.#label = label;
  }

  argument(name: string, depth: number, at: number, value: () => HclLiteral): void {
    if (depth !== 1 || !this.#isInJob || !isReferenceArgument(name)) return;
    const text = value();
    if (text === undefined) {
      const problem = `${name} must be a string literal: expressions are not evaluated`;
      const remedy = `write ${name} = "…", or apply a native envelope with an explicit reference`;
      throw this.#invalid(`job.${name}`, `${problem}; ${remedy}`, at);
    }
    if (text === "" && name === "id") throw this.#invalid("job.id", "id is empty", at);
    if (text !== null) this.#values.set(name, normalForm(text));
  }

  #invalid(field: string, problem: string, at: number): BackendError {
    const place = placeOf(this.#text.source, at);
    return new BackendError("invalid_manifest", `${place}: ${problem}`, { field });
  }
}

/**
 * HCL normalizes string values (but not labels) to NFC. Skip strings that are too long to be a
 * valid reference anyway: normalizing 80,000 combining marks takes a minute.
 */
function normalForm(text: string): string {
  return text.length > maxNormalized ? text : text.normalize("NFC");
}

/** No character has more than 18 UTF-16 units in any normal form (UAX #15). */
const maxNormalized = 18 * maxReferenceFieldLength;

function isReferenceArgument(name: string): name is ReferenceArgument {
  return name === "id" || name === "namespace";
}
