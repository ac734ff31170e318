/** `engenho forget`: changes a mix's records, so that the mix opens as it is now. */

import { BackendError, redactAddress } from "@engenho/sdk";
import { isClusterFile, readOneFace } from "../cluster-file/read-cluster-file.ts";
import { type Command, exactly, UsageError } from "../command.ts";
import { identify, isOutdated, substituteOf } from "../mix/identify.ts";
import { Parts } from "../mix/parts.ts";
import { writeLayout } from "../mix/write-records.ts";
import { withLockAdvice } from "../stores/open-reader.ts";
import { visible } from "../terminal/visible.ts";

export const forget: Command = {
  name: "forget",
  usage: "cluster.yaml PART",
  help: "let a mix go on without the resources of a lost part",
  options: {
    restore: {
      type: "boolean",
      help: "instead of PART: accept what an unfinished restore has left",
    },
  },
  async run(values, options, terminal) {
    const names = options["restore"] === true ? ["cluster.yaml"] : ["cluster.yaml", "PART"];
    const [address = "", part] = exactly(values, ...names);
    if (!isClusterFile(address)) throw new UsageError(`${address} is not a cluster file`);
    const parts = new Parts(await readOneFace(address, terminal));
    try {
      await parts.open("existing");
      const forgetting =
        part === undefined ? forgetRestore(parts) : forgetPart(parts, redactAddress(part));
      terminal.log(visible(await forgetting));
    } catch (error) {
      throw withLockAdvice(error, "stop the server first");
    } finally {
      await parts.close();
    }
  },
};

async function forgetRestore(parts: Parts): Promise<string> {
  const identity = identify(parts);
  const { layout, found } = identity;
  if (layout?.unfinished !== "restore")
    throw new BackendError("not_found", `${parts.face.address} has no unfinished restore`);
  await writeLayout(parts, identity, { ...layout, unfinished: null }, found);
  return "forgot the unfinished restore";
}

async function forgetPart(parts: Parts, address: string): Promise<string> {
  const identity = identify(parts);
  const { mix, layout, found, lost } = identity;
  const forgotten = lost.find((one) => one.address === address);
  if (layout !== undefined && forgotten !== undefined) {
    const remaining = layout.parts.filter((one) => one !== forgotten);
    await writeLayout(parts, identity, { ...layout, parts: remaining }, found);
    const copy = substituteOf(parts, identity, forgotten);
    if (copy?.membershipIn(mix)?.layout) {
      await copy.setMemberships(copy.membershipsBesides(mix));
      return `the old copy ${copy.address} now takes the place of ${address}`;
    }
    return `forgot ${address}; a garbage collector will delete the objects that only its resources owned`;
  }
  const part = parts.all.find((one) => one.address === address);
  if (part && (isOutdated(part, identity) || part.membershipsBesides(mix).length > 0)) {
    const own = part.membershipIn(mix);
    await part.setMemberships(own !== undefined && found.has(part) ? [own] : []);
    return `forgot the earlier use of ${address}; its resources now belong to this mix`;
  }
  const names = lost.map((one) => one.address).join(" or ");
  const fix = names === "" ? "the mix has all its parts" : `name ${names}`;
  throw new BackendError("not_found", `${address} is not a lost part: ${fix}`);
}
