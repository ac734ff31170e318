/** The Nomad backend under judgement: on an emulation of the API, or by `npm run conformance` on the server at `NOMAD_ADDR`. */

import { createHash } from "node:crypto";
import { defineSubject, samplesFrom, type StoreContext, type Subject } from "@engenho/conformance";
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { type Nomad, type NomadReadings, startNomad } from "@engenho/testbed";
import { openWithPrefix } from "./src/create-nomad-backend.ts";
import { manifest } from "./test/manifest.ts";
import { truncateSource } from "./test/truncate-source.ts";

/** Of an emulation that is there already, for processes that this one starts. */
const variable = "ENGENHO_NOMAD_EMULATION";

/** On an emulation each store has a cluster of its own. */
export async function emulated(name: string, readings?: NomadReadings): Promise<Subject> {
  const nomad: Nomad | undefined =
    process.env[variable] === undefined || readings !== undefined
      ? await startNomad({ readings })
      : undefined;
  const address = nomad?.address ?? process.env[variable] ?? "";
  // For the default subject only: the module is what child processes load.
  if (readings === undefined) process.env[variable] = address;
  const open = (context: StoreContext): Promise<StoreBackend> =>
    openWithPrefix(
      { address: `${address}/${nameOf(context)}`, createNamespaces: true, timeoutMs: 60_000 },
      "",
    );
  return defineSubject({
    name,
    manifest,
    open,
    reopen: open,
    async crash(context, survivor) {
      nomad?.copy(nameOf(context), nameOf(survivor));
      return open(survivor);
    },
    damage: {
      truncate: (context, ref) => truncateSource(`${address}/${nameOf(context)}`, ref, {}),
    },
    samples,
  });
}

/** On a real server the stores share a cluster: each has namespaces of its own, which stay there, with stopped jobs. */
function real(address: string, token: string | undefined): Subject {
  const prefixOf = (context: StoreContext): string => `engenho-${nameOf(context)}-`;
  const open = (context: StoreContext): Promise<StoreBackend> => {
    const access = { address, ...(token && { token }) };
    const held = { createNamespaces: true, timeoutMs: 60_000, store: nameOf(context) };
    return openWithPrefix({ ...access, ...held }, prefixOf(context));
  };
  return defineSubject({
    name: "nomad",
    manifest,
    open,
    reopen: open,
    damage: {
      truncate: (context, { namespace, ...ref }: ResourceRef) => {
        const there = { ...ref, namespace: `${prefixOf(context)}${namespace}` };
        return truncateSource(address, there, token ? { "x-nomad-token": token } : {});
      },
    },
    samples,
  });
}

/** Nomad takes no job without a group, as the smaller of these is. */
const samples = samplesFrom(new URL("../../examples/manifests", import.meta.url)).filter(
  ({ format, body }) => format === "hcl" && new TextDecoder().decode(body).includes("group"),
);

/** A directory stands for a store. */
function nameOf({ directory }: StoreContext): string {
  return `s${createHash("sha256").update(directory).digest("hex").slice(0, 12)}`;
}

// Not NOMAD_ADDR itself: where a shell has that set, `npm test` would write to its cluster.
const { ENGENHO_NOMAD_SERVER: address, NOMAD_TOKEN: token } = process.env;
const subject = address === undefined ? await emulated("nomad, emulated") : real(address, token);

export default { ...subject, module: import.meta.url } satisfies Subject;
