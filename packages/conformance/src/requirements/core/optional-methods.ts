/** CORE-084 to CORE-089, and CORE-124: the optional methods of a backend. */

import { type ApiResource, BackendError, type LiveState, type StoreBackend } from "@engenho/sdk";
import {
  assert,
  assertReference,
  assertRejects,
  assertResolves,
  fail,
  rejection,
  show,
  warn,
} from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { domainOf } from "../../checks/fixtures/kind-capabilities.ts";
import { tooLargeManifest } from "../../checks/fixtures/large-manifests.ts";
import {
  applyAll,
  askWhatRestoreKeeps,
  scenario,
  validateManifests,
  validateSnapshot,
  verifyAll,
  verifyStored,
} from "../../checks/scenarios/index.ts";
import type { Context } from "../../stores/context.ts";
import { coreMust, coreShould, inSection } from "../chapters.ts";
import { supportsRestore } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { malformedManifests } from "./malformed-manifests.ts";

// A dry run that writes loses data. The rest are SHOULDs, because a wrapper may inherit a method
// from the backend below it.
export const optionalMethodRequirements: readonly Requirement[] = inSection("optional methods", [
  coreMust({
    id: "CORE-084",
    title: "If a backend has `validate`, it accepts a valid manifest and changes nothing.",
    why: "`kubectl --dry-run=server` and `kubectl diff` call it on stores that are in use.",
    fix: "A Driver's `check` runs for `validate` too, so it must not write. Use the system's own dry run.",
    check: scenario(validateManifests(), verifyAll(), verifyStored()),
  }),
  coreShould({
    id: "CORE-085",
    title:
      "If a backend has `validate`, it rejects every body that `apply` rejects for its content, with the same code.",
    why: "A dry run that passes is taken as a promise that the apply will work.",
    fix: "Reject content in the Driver's `check`, not in `put`.",
    check: validateRejectsLikeApply,
  }),
  coreShould({
    id: "CORE-086",
    title:
      "If a backend has `live`, it describes the requested resource. It rejects with `not_found` for a missing one, and with `closed` after `close`.",
    why: "Callers poll it while they wait for a resource to start or to go away.",
    fix: "Make the method `async`, and check the state and the resource before asking the system.",
    warnsAlone: true,
    check: liveFollowsStore,
  }),
  coreShould({
    id: "CORE-087",
    title:
      "If a backend has `logs`, it rejects with `not_found` for a missing resource, and with `closed` after `close`.",
    why: "An empty stream for a mistyped name looks like a program that printed nothing.",
    fix: "Make the method `async`, and check the state and the resource before opening the stream.",
    check: logsFollowStore,
  }),
  coreShould({
    id: "CORE-088",
    title:
      "If a backend has `apiResources`, it returns each kind once, with a plural and a version, and only kinds that the store accepts. It rejects with `closed` after `close`.",
    why: "API discovery is built from it, and clients write every kind that discovery lists.",
    fix: "Merge the versions of a kind into one entry, and leave out kinds that are not in `capabilities.kinds`.",
    warnsAlone: true,
    check: apiResourcesAreUsable,
  }),
  coreMust({
    id: "CORE-089",
    title:
      "If a backend has `wouldKeep`, it changes nothing, and returns only resources that the plan removes.",
    why: "The preview of a restore calls it before the user has agreed to anything.",
    fix: "Only read in a Driver's `mustKeep`, and choose from its candidates.",
    check: scenario(applyAll(), askWhatRestoreKeeps(), verifyAll(), verifyStored()),
  }),
  coreMust({
    id: "CORE-124",
    title: "If a backend has `validateRestore`, it accepts a valid snapshot and changes nothing.",
    why: "`engenho restore --dry-run` calls it on the store that the user has not yet agreed to replace.",
    fix: "A Driver's `check` runs for each entry of the snapshot, and must not write.",
    appliesTo: supportsRestore,
    check: scenario(applyAll(), validateSnapshot(), verifyAll(), verifyStored()),
  }),
]);

type OptionalMethod = "validate" | "live" | "logs" | "apiResources";

/** Returns a function that calls the method, and fails if it throws instead of rejecting. */
function methodOf<Name extends OptionalMethod>(
  context: Context,
  name: Name,
): NonNullable<StoreBackend[Name]> {
  const { backend } = context;
  const method = backend[name];
  if (method === undefined) context.notApplicable(`the backend has no ${name}()`);
  const call = (...args: unknown[]): unknown => {
    try {
      return Reflect.apply(method, backend, args);
    } catch (error) {
      return fail(`${name} threw synchronously instead of rejecting: ${show(error)}`);
    }
  };
  return call as NonNullable<StoreBackend[Name]>;
}

async function validateRejectsLikeApply(context: Context): Promise<void> {
  const { backend } = context;
  const validate = methodOf(context, "validate");
  const fixtures = fixturesOf(backend);
  const valid = fixtures.manifest({ name: "valid" });
  const cases = [
    ...malformedManifests().filter((_, i) => i % 4 === 0),
    { what: "an unknown format", format: "no-such-format", body: valid.body },
    { what: "a name with a traversal", ...fixtures.manifest({ name: "up/../x" }) },
    { what: "a name with a space", ...fixtures.manifest({ name: "A b" }) },
    { what: "a body above maxBodyBytes", ...tooLargeManifest(backend) },
  ];
  for (const { what, format, body } of cases) {
    const { value: error } = (await rejection(backend.apply(format, body))) ?? {};
    if (!BackendError.is(error) || error.retryable) continue;
    await assertRejects(validate(format, body), error.code, `validate of ${what}, like apply`);
  }
}

/** A mix has the method if one of its parts does, and the suite's kind may be in another part. */
const missingCodes = ["not_found", "unsupported"] as const;

async function liveFollowsStore(context: Context): Promise<void> {
  const { backend } = context;
  const live = methodOf(context, "live");
  const { ref } = await applyNamed(backend, "running");
  await assertRejects(
    live({ ...ref, name: "missing" }),
    missingCodes,
    "live of a missing resource",
  );
  const reading = live(ref);
  if (!BackendError.is((await rejection(reading))?.value, "unsupported")) {
    const what = "live of a stored resource";
    assertReference((await assertResolves(reading, what)).ref, ref, what);
    await warnOfIncompleteState(await reading, live(ref, { statusOnly: true }));
  }
  await backend.close();
  await assertRejects(live(ref), "closed", "live after close");
}

/** The state may change between the two calls, so no values are compared. */
async function warnOfIncompleteState(
  { ready, object }: LiveState,
  polling: Promise<LiveState>,
): Promise<void> {
  const polled = (await rejection(polling)) ? object : (await polling).object;
  if (
    (ready !== null && typeof ready !== "boolean") ||
    typeof object !== "object" ||
    object === null
  )
    return warn(
      "live",
      "`live` returned no `ready` or no `object`, so `engenho serve` cannot show the state: return true, false or null, and the system's object",
    );
  if (
    ["status", "metadata"].some((key) => object[key] !== undefined && polled?.[key] === undefined)
  )
    warn(
      "statusOnly",
      "`live` with `statusOnly` leaves out `status` or `metadata`, which `engenho serve` shows: keep both in `object`",
    );
}

async function logsFollowStore(context: Context): Promise<void> {
  const { backend } = context;
  const logs = methodOf(context, "logs");
  const ref = fixturesOf(backend).ref("missing");
  await assertRejects(logs(ref), missingCodes, "logs of a missing resource");
  await backend.close();
  await assertRejects(logs(ref), "closed", "logs after close");
}

async function apiResourcesAreUsable(context: Context): Promise<void> {
  const { backend, capabilities } = context;
  const apiResources = methodOf(context, "apiResources");
  const seen = new Set<string>();
  for (const resource of await assertResolves(apiResources(), "apiResources")) {
    const { referenceKind, plural, versions } = resource;
    const what = `apiResources returned ${referenceKind}`;
    assert(!seen.has(referenceKind), `${what} twice`);
    seen.add(referenceKind);
    assert(plural !== "" && versions.length > 0, `${what} without a plural or a version`);
    const isAccepted =
      capabilities.kinds === "any" || domainOf(capabilities.kinds, referenceKind) !== undefined;
    assert(isAccepted, `${what}, which is not in capabilities.kinds`);
    warnOfIncompleteKind(resource);
  }
  await backend.close();
  await assertRejects(apiResources(), "closed", "apiResources after close");
}

function warnOfIncompleteKind({ referenceKind, kind, group, namespaced }: ApiResource): void {
  const namesAgree = referenceKind === kind || referenceKind === `${kind}.${group}`;
  if (!namesAgree || typeof group !== "string" || typeof namespaced !== "boolean")
    warn(
      "apiResources",
      `\`apiResources\` describes ${referenceKind} wrongly, so a mix and \`engenho serve\` cannot find its objects: return \`namespaced\`, and the \`kind\` and \`group\` of its manifests`,
    );
}
