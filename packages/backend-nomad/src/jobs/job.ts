/** A job as Nomad's API has it, and what a store writes on its own. */

import type { ResourceRef, Revision } from "@engenho/sdk";

/** What is of interest here; lists have no `Version`, and no more than this. */
export interface Job {
  readonly ID: string;
  readonly Namespace?: string | null;
  /** Of what Nomad makes of a periodic or parameterized job. */
  readonly ParentID?: string | null;
  readonly Stop?: boolean | null;
  readonly Status?: string;
  readonly StatusDescription?: string;
  readonly Meta?: Readonly<Record<string, string>> | null;
  readonly UI?: {
    readonly Description?: string;
    readonly Links?: readonly { readonly Label: string; readonly URL?: string }[] | null;
  } | null;
  readonly Version: number;
  readonly SubmitTime: number;
  readonly CreateIndex: number;
  /** Changes with what was registered, and not with what runs. */
  readonly JobModifyIndex: number;
}

/** Of which store, and where its jobs are. */
export interface StorePlace {
  readonly store: string;
  /** Stands before each namespace. Empty but in tests. */
  readonly prefix: string;
  /** The only namespace that is looked at; undefined for all. */
  readonly only: string | undefined;
  /** Of jobs that name none. */
  readonly defaultNamespace: string;
}

/** In a job's `meta`: whose it is. */
const storeKey = "engenho_store";
/** In `meta`: the envelope, where the source alone does not tell it. */
export const envelopeKey = "engenho_envelope";
/** In `meta`, which restarts tasks: only where Nomad has found nothing else new. */
const changeKey = "engenho_change";
/** Of a link on the job's page, which is different after each apply: for equal jobs Nomad keeps the old source. */
const linkLabel = "engenho";

/** The job as it is registered: with the store's marks. */
export function markedJob(
  job: Partial<Job>,
  { store, change, isInMeta }: { store: string; change: string; isInMeta: boolean },
  envelope: string | undefined,
): Partial<Job> {
  const links = [...(job.UI?.Links ?? []), { Label: linkLabel, URL: `#${change}` }];
  return {
    ...job,
    Stop: false,
    Meta: {
      ...job.Meta,
      [storeKey]: store,
      ...(envelope !== undefined && { [envelopeKey]: envelope }),
      ...(isInMeta && { [changeKey]: change }),
    },
    UI: { ...job.UI, Links: links },
  };
}

/** Names the registration that a job is of; undefined for those of others, and where Nomad drops the link. */
export function changeOf({ UI }: Job): string | undefined {
  const link = UI?.Links?.findLast(({ Label }) => Label === linkLabel) ?? {};
  // Go reads field names in any case, so the client's `URL` does not say how a server spells it.
  const [, url] = Object.entries(link).find(([name]) => name.toUpperCase() === "URL") ?? [];
  return typeof url === "string" ? url.slice(1) : undefined;
}

/** Whether the job is there as a resource of this store. */
export function isOwn({ Stop, Meta, ParentID }: Job, { store }: StorePlace): boolean {
  return Stop !== true && !ParentID && Meta?.[storeKey] === store;
}

/** Indexes alone come again where an operator restores the cluster to an older state. */
export function revisionOf({ JobModifyIndex, SubmitTime }: Job): Revision {
  return `${JobModifyIndex}-${SubmitTime.toString(36)}` as Revision;
}

export function referenceOf(job: Job, { prefix }: StorePlace): ResourceRef {
  return { kind: "Job", namespace: namespaceOf(job).slice(prefix.length), name: job.ID };
}

export function namespaceOf({ Namespace }: Pick<Job, "Namespace">): string {
  return Namespace || "default";
}

/** Set by the server, and refused by none: but no part of what a client has written. */
const ofServer: ReadonlySet<string> = new Set([
  ...["Status", "StatusDescription", "Stable", "Version", "SubmitTime", "VersionTag"],
  ...["CreateIndex", "ModifyIndex", "JobModifyIndex", "Stop", "ParentID", "Dispatched"],
]);

/** The job as a client could have written it, in the API's JSON: for those that were registered without a source. */
export function shownJob(job: Job, ref: ResourceRef): string {
  const { Meta, UI, ...fields } = job;
  const own = new Set([storeKey, envelopeKey, changeKey]);
  const meta = Object.entries(Meta ?? {}).filter(([key]) => !own.has(key));
  const links = UI?.Links?.filter(({ Label }) => Label !== linkLabel) ?? [];
  const shown = {
    ...Object.fromEntries(Object.entries(fields).filter(([key]) => !ofServer.has(key))),
    Namespace: ref.namespace,
    ...(meta.length > 0 && { Meta: Object.fromEntries(meta) }),
    ...((links.length > 0 || UI?.Description) && { UI: { ...UI, Links: links } }),
  };
  return JSON.stringify({ Job: shown }, undefined, 2);
}
