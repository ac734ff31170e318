/** `engenho delete`: takes resources out of a store. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import {
  addressOf,
  type Command,
  filesOption,
  listOption,
  namespaceOption,
  storeOption,
  type Terminal,
  textOption,
  UsageError,
} from "../command.ts";
import { isFoundation } from "../apply-all.ts";
import { connect } from "../client.ts";
import { type Kind, nameOf } from "../kinds/kind.ts";
import { withProgress } from "../progress.ts";
import { checkNamespace, type ReadManifest, readFiles } from "../read-files.ts";
import { type Selected, selectObjects } from "../select-objects.ts";
import { visible } from "../visible.ts";

const lookMs = 100;

export const remove: Command = {
  name: "delete",
  usage: "KIND NAME... | -f FILE",
  help: "deletes resources by name, or what files declare",
  options: { filename: filesOption, namespace: namespaceOption, store: storeOption },
  async run(values, options, terminal) {
    const files = listOption(options, "filename");
    if ((files.length === 0) === (values.length === 0)) {
      throw new UsageError("say what: KIND NAME, or -f FILE");
    }
    const address = addressOf(options, terminal);
    const namespace = textOption(options, "namespace");
    const manifests = await readFiles(files);
    checkNamespace(manifests, namespace);
    await using client = await connect(terminal, address, "existing");
    const kinds = await client.kinds();
    const targets = values.length === 0 ? [] : [...selectObjects(values, options, kinds)];
    const nameless = targets.find(({ query }) => query.name === undefined);
    if (nameless !== undefined)
      throw new UsageError(`say which ${nameless.kind.names[0]}: by their names`);
    const all = targets.length + manifests.length;
    for (const manifest of manifests) {
      const kind = kindOf(manifest, kinds);
      if (kind !== undefined) targets.push({ kind, query: { namespace, ...manifest.ref } });
      else
        terminal.tell(
          visible(`${manifest.place}: there is no kind ${manifest.kind} of ${manifest.apiVersion}`),
        );
    }
    // Objects go before their definition, without which they cannot be reached.
    const last = targets.filter(({ kind }) => isFoundation(kind));
    let deleted = await deleteAll(
      targets.filter(({ kind }) => !isFoundation(kind)),
      terminal,
    );
    for (const target of last) await deleteAll(await definedBy(target, kinds), terminal);
    deleted += await deleteAll(last, terminal);
    if (deleted < all)
      throw new BackendError("not_found", `${all - deleted} of ${all} were not there`);
  },
};

/** The kind of a manifest, whatever its version: groups can have kinds of the same name. */
function kindOf({ apiVersion, kind }: ReadManifest, kinds: readonly Kind[]): Kind | undefined {
  const group = apiVersion.includes("/") ? apiVersion.slice(0, apiVersion.indexOf("/")) : "";
  return kinds.find((one) => one.kind === kind && one.group === group);
}

/** The objects of a CustomResourceDefinition. A server deletes them later, but this process has ended by then. */
async function definedBy(target: Selected, kinds: readonly Kind[]): Promise<readonly Selected[]> {
  if (target.kind.kind !== "CustomResourceDefinition" || !(await metadataOf(target))) return [];
  const kind = kinds.find(({ names, group }) => `${names[0]}.${group}` === target.query.name);
  if (kind === undefined) return [];
  const { rows } = await kind.table({ allNamespaces: true });
  return rows.map(({ object }) => ({
    kind,
    query: { name: object.metadata.name, namespace: object.metadata.namespace },
  }));
}

/** Waits until they are gone. @returns How many were there. */
async function deleteAll(targets: readonly Selected[], terminal: Terminal): Promise<number> {
  const label = ({ kind, query }: Selected): string => visible(nameOf(kind, query.name ?? ""));
  const deleted: Selected[] = [];
  for (const target of targets) {
    try {
      await target.kind.delete(target.query);
      deleted.push(target);
      terminal.print(`${label(target)} deleted`);
    } catch (error) {
      if (!BackendError.is(error, "not_found")) throw error;
      terminal.tell(visible(error.reason));
    }
  }
  for (const target of deleted) {
    await withProgress(terminal, `waiting for the finalizers of ${label(target)}`, async () => {
      // An object without the mark is a new one, which a controller has made in its place.
      while ((await metadataOf(target))?.deletionTimestamp) await sleep(lookMs);
    });
  }
  return deleted.length;
}

/** Undefined for an object that is missing. */
async function metadataOf({ kind, query }: Selected) {
  try {
    return (await kind.table(query)).rows[0]?.object.metadata;
  } catch (error) {
    if (BackendError.is(error, "not_found")) return undefined;
    throw error;
  }
}
