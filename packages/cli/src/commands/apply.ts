/** `engenho apply`: writes manifests to a store. */

import { BackendError } from "@engenho/sdk";
import { applyAll, checkAllRun } from "../kinds/apply-all.ts";
import { checkNamespace } from "../kinds/check-namespace.ts";
import { connect } from "../open/client.ts";
import {
  addressOf,
  type Command,
  listOption,
  namespaceOption,
  skipRulesOption,
  storeOption,
  textOption,
  UsageError,
} from "../command.ts";
import { fileOptions, readFileOptions } from "../files/file-options.ts";
import { manifestsFor } from "../kinds/found-units.ts";
import { isServerUrl } from "../server/connection.ts";

export const apply: Command = {
  name: "apply",
  usage: "-f FILE",
  help: "create or update the resources in manifest files",
  options: {
    ...fileOptions,
    namespace: namespaceOption,
    store: storeOption,
    "skip-unsupported-rules": skipRulesOption,
  },
  async run(values, options, terminal) {
    if (listOption(options, "filename").length === 0)
      throw new UsageError("no manifests given: use -f FILE");
    if (values.length > 0)
      throw new UsageError(`unexpected argument ${values[0]}: put -f before each file`);
    const address = addressOf(options, terminal);
    const namespace = textOption(options, "namespace");
    const skipUnsupportedRules = options["skip-unsupported-rules"] === true;
    if (skipUnsupportedRules && isServerUrl(address))
      throw new UsageError("the server checks the rules: give --skip-unsupported-rules to serve");
    const read = await readFileOptions(options, terminal);
    // The first check comes before opening, so that the common mistake creates no directory.
    checkNamespace(read, namespace);
    // Whether a uid is free depends on all other objects.
    const hasUid = read.some(({ json }) => json !== undefined && JSON.parse(json).metadata?.uid);
    const names = hasUid ? undefined : read.map(({ ref }) => ({ namespace, ...ref }));
    await using client = await connect(terminal, address, "create", read, names, {
      skipUnsupportedRules,
    });
    const manifests = await manifestsFor(client, read, terminal);
    if (namespace !== undefined) checkNamespace(manifests, namespace, await client.kinds());
    const { rejected, notRunning } = await applyAll(client, manifests, namespace, terminal);
    if (rejected > 0) {
      const reason = `${rejected} of ${manifests.length} manifests could not be applied`;
      throw new BackendError("invalid_manifest", reason);
    }
    checkAllRun(notRunning);
  },
};
