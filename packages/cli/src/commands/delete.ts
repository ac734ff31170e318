/** `engenho delete`: removes resources from a store. */

import { BackendError } from "@engenho/sdk";
import { describeUnknownKind } from "../kinds/apply-all.ts";
import { checkNamespace } from "../kinds/check-namespace.ts";
import { connect } from "../open/client.ts";
import {
  addressOf,
  type Command,
  listOption,
  namespaceOption,
  storeOption,
  textOption,
  UsageError,
} from "../command.ts";
import { fileOptions, readFileOptions } from "../files/file-options.ts";
import { manifestsFor } from "../kinds/found-units.ts";
import { groupOf } from "../kinds/definitions.ts";
import { deleteAll } from "../kinds/delete-all.ts";
import { isContainer, type Kind } from "../kinds/kind.ts";
import { type Selected, selectObjects } from "../kinds/select-objects.ts";
import { visible } from "../terminal/visible.ts";

export const remove: Command = {
  name: "delete",
  usage: "KIND NAME... | -f FILE",
  help: "delete resources by name, or those in manifest files",
  options: { ...fileOptions, namespace: namespaceOption, store: storeOption },
  async run(values, options, terminal) {
    const hasFiles = listOption(options, "filename").length > 0;
    const hasNames = values.length > 0;
    if (hasFiles === hasNames) throw new UsageError("give either KIND NAME or -f FILE");
    const address = addressOf(options, terminal);
    const namespace = textOption(options, "namespace");
    const read = await readFileOptions(options, terminal);
    await using client = await connect(terminal, address, "existing");
    const manifests = await manifestsFor(client, read, terminal);
    const kinds = await client.kinds();
    checkNamespace(manifests, namespace, kinds);

    const targets = hasNames ? [...(await selectObjects(values, options, client, kinds))] : [];
    const nameless = targets.find(({ query }) => query.name === undefined);
    if (nameless !== undefined)
      throw new UsageError(`name the ${nameless.kind.names[0]} to delete`);
    const total = targets.length + manifests.length;
    let undefinedKinds: readonly Kind[] | undefined;
    for (const manifest of manifests) {
      // The version does not matter for a delete. The group does: two groups can have a kind of the
      // same name.
      const group = groupOf(manifest.apiVersion);
      const fits = (one: Kind): boolean => one.kind === manifest.kind && one.group === group;
      const kind =
        kinds.find(fits) ?? (undefinedKinds ??= await client.undefinedKinds(kinds)).find(fits);
      if (kind === undefined)
        terminal.log(visible(`${manifest.place}: ${describeUnknownKind(manifest, kinds)}`));
      else targets.push({ kind, query: { namespace, ...manifest.ref } });
    }

    // Custom resources go first, because they cannot be reached once their definition is gone.
    const containers = targets.filter(({ kind }) => isContainer(kind));
    const others = targets.filter(({ kind }) => !isContainer(kind));
    const rank = ({ kind, query }: Selected): number =>
      kind.ordering?.deleteRank(query.name ?? "") ?? 0;
    others.sort((a, b) => rank(a) - rank(b));
    const first = await deleteAll(client, others, terminal);
    const second = await deleteAll(client, containers, terminal);
    const deleted = first.deleted + second.deleted;
    const refused = first.refused + second.refused;
    if (refused > 0) throw new BackendError("conflict", `${refused} of ${total} deletes failed`);
    if (deleted < total)
      throw new BackendError("not_found", `${total - deleted} of ${total} were not found`);
  },
};
