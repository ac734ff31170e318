/** The one case in which a driver's calls decide a result. */

import type { Requirement } from "../../requirements/requirement.ts";
import type { StoreHistory } from "../../stores/history/call-history.ts";
import type { Finding } from "../findings.ts";
import type { PreparedSubject } from "../prepare/prepare-subject.ts";
import { ownDisagreement } from "./compare.ts";
import { Model } from "./model.ts";

/** Takes a timeout's excuse away if `changes` has gone past a write, which then never comes. */
export function unlessOvertaken(
  finding: Finding,
  store: StoreHistory | undefined,
  { capabilities }: PreparedSubject,
  { profile }: Requirement,
): Finding {
  const { excuse, ...facts } = finding;
  // Without an explanation, the comparison has found nothing or has thrown.
  if (excuse === undefined || store === undefined || !finding.trace?.explanation) return finding;
  const found = ownDisagreement(new Model(store.driverCalls, capabilities));
  if (found?.rule !== "omission" || found.call.method !== "changes") return finding;
  return {
    ...facts,
    failureKind: "assertion",
    violates: "EXT-005",
    ...(profile !== "external" && { inSetUp: true }),
  };
}
