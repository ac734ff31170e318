/** `engenho apply`: puts manifests into a store. */

import { BackendError } from "@engenho/sdk";
import {
  addressOf,
  type Command,
  filesOption,
  listOption,
  namespaceOption,
  storeOption,
  textOption,
  UsageError,
} from "../command.ts";
import { applyAll } from "../apply-all.ts";
import { connect } from "../client.ts";
import { checkNamespace, readFiles } from "../read-files.ts";

export const apply: Command = {
  name: "apply",
  usage: "-f FILE",
  help: "creates or changes what files declare",
  options: { filename: filesOption, namespace: namespaceOption, store: storeOption },
  async run(values, options, terminal) {
    const files = listOption(options, "filename");
    if (files.length === 0 || values.length > 0) throw new UsageError("say which files: -f FILE");
    const address = addressOf(options, terminal);
    const namespace = textOption(options, "namespace");
    const manifests = await readFiles(files);
    checkNamespace(manifests, namespace);
    await using client = await connect(terminal, address, "create");
    const refused = await applyAll(client, manifests, namespace, terminal);
    if (refused > 0) {
      throw new BackendError("invalid_manifest", `${refused} of ${manifests.length} were refused`);
    }
  },
};
