/** Steps that look past a handle's cache, at what its driver has stored. */

import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { assertBytes, violate } from "../../assertions.ts";
import { keepsBytes } from "../../fixtures/kind-capabilities.ts";
import { refOf } from "../model.ts";
import { describeReference } from "../references.ts";
import { runStep, type Step, step } from "../step.ts";
import { reopenAndVerify } from "./crashes.ts";
import { isShared, verifyAllHandles } from "./other-clients.ts";
import { enforcing } from "../../violations.ts";

/**
 * The key of the SDK's hook. It is a registered symbol, so it also works if the subject uses
 * another copy of the SDK.
 */
const auditKey = Symbol.for("engenho.backend.auditDriver");

type Audit = (refs: readonly ResourceRef[]) => Promise<
  readonly {
    readonly ref: ResourceRef;
    readonly cached: Uint8Array | undefined;
    readonly stored: Uint8Array | undefined;
  }[]
>;

/** The hook that reads resources from the driver, if the backend has it. */
export function auditOf(backend: StoreBackend): Audit | undefined {
  return Reflect.get(backend, auditKey) as Audit | undefined;
}

/**
 * Compares what the system holds with the model, by the best means that the subject offers. A
 * handle may answer from a cache, which hides what its driver has lost.
 */
export function verifyStored(): Step {
  return step(async (scenario, random) => {
    if (scenario.isDurable) return await runStep(reopenAndVerify(), scenario, random);
    if (isShared(scenario)) {
      scenario.others.push(await scenario.awaitLongCall("open", scenario.instance.openAgain()));
    } else if (auditKey in scenario.backend) {
      await runStep(auditDriver(), scenario, random);
    }
    await runStep(verifyAllHandles(), scenario, random);
  });
}

/** Reads every resource that was ever written from the driver, bypassing the cache. */
export function auditDriver(): Step {
  return step(async (scenario) => {
    const { backend, capabilities, model } = scenario;
    const audit = auditOf(backend);
    if (typeof audit !== "function")
      return scenario.skipStep(
        "an unwrapped backend that createBackend built from a Driver without changes()",
      );
    const refs = [...new Set(model.log)].map(refOf);
    const results = await scenario.awaitLongCall("reading from the driver", audit(refs));
    // A wrapper that renames resources hides them from the hook.
    if (results.every(({ cached }) => cached === undefined))
      return scenario.skipStep("a backend that passes references to its Driver unchanged");
    scenario.record(
      "read every resource from the driver's read() or load(), bypassing the SDK's cache",
    );
    for (const { ref, cached, stored } of results) {
      const name = describeReference(ref);
      if (cached === undefined) {
        if (stored !== undefined)
          violate("CORE-107", `${name} was removed, but the driver still returns it`);
      } else if (stored === undefined) {
        violate(
          "CORE-107",
          `${name} was acknowledged, but the driver does not return it: only the SDK's cache has it`,
        );
      } else if (keepsBytes(capabilities, ref.kind)) {
        enforcing("CORE-107", () =>
          assertBytes(
            stored,
            cached,
            `${name} as the driver returns it, compared with the last acknowledged write`,
          ),
        );
      }
    }
  });
}
