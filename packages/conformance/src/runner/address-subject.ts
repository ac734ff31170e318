/** Builds a subject from a store address, using the plugin's `testing` member. */

import { createHash } from "node:crypto";
import { redactAddress, redactMessage, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { hasScheme, PluginRegistry, type ResolvedAddress } from "@engenho/sdk/plugins";
import { CannotRunError } from "./cannot-run-error.ts";
import { errorLine } from "./error-line.ts";
import type { StoreContext, Subject } from "./subject.ts";
import { type AddressSource, rememberSource } from "./subject-source.ts";

/**
 * Every store of the returned subject is a scratch store. The store at the address itself is never
 * opened, copied to or destroyed. Throws a CannotRunError if the address cannot be tested.
 */
export async function addressSubject(source: AddressSource): Promise<Subject> {
  const { address } = source;
  const { scheme, plugin, location, registry } = await resolveAddress(source);
  const { testing } = plugin;
  if (typeof testing?.scratch !== "function" || typeof testing.destroy !== "function") {
    throw new CannotRunError(
      `the plugin for ${scheme}: has no testing.scratch() and testing.destroy(); add them, use a subject file, or for a driver program use --exec`,
    );
  }

  const scratchNamed = async (name: string): Promise<Scratch> => {
    const text = testing.scratch(address, name);
    const scratch = await registry.resolve(text);
    if (scratch.scheme !== scheme) {
      throw new CannotRunError(
        `testing.scratch() must return an address that starts with ${scheme}:`,
      );
    }
    // Stores that exist only in one handle have nothing to destroy, and may share a key.
    if (scratch.location.key === location.key && scratch.location.private !== true) {
      throw new CannotRunError(
        "testing.scratch() returned the store at the address itself; it must return a separate one",
      );
    }
    return { address: text, location: scratch.location };
  };
  const scratchOf = (context: StoreContext): Promise<Scratch> => scratchNamed(nameOf(context));
  const open = async (context: StoreContext): Promise<StoreBackend> => {
    const scratch = await scratchOf(context);
    return await scratch.location.open({ create: true, defaultNamespace: "default" });
  };
  const crash = async (context: StoreContext, survivor: StoreContext): Promise<StoreBackend> => {
    // Nothing is awaited before the copy, so that it shows the store at the instant of the call.
    const from = testing.scratch(address, nameOf(context));
    await testing.copy?.(from, testing.scratch(address, nameOf(survivor)));
    return await open(survivor);
  };

  const compact = async (context: StoreContext): Promise<void> =>
    await testing.compact?.((await scratchOf(context)).address);
  const truncate = async (context: StoreContext, ref: ResourceRef): Promise<void> =>
    await testing.truncate?.((await scratchOf(context)).address, ref);

  await refuseSharedScratch(scratchNamed);
  const subject: Subject = {
    name: redactAddress(hasScheme(address) ? address : `${scheme}:${address}`).replace(/:$/, ""),
    open,
    reopen: open,
    ...(testing.copy !== undefined && { crash }),
    ...(testing.compact !== undefined && { compact }),
    ...(testing.truncate !== undefined && { damage: { truncate } }),
    ...(testing.manifest !== undefined && { manifest: testing.manifest }),
    cleanup: async (context) => await testing.destroy((await scratchOf(context)).address),
  };
  rememberSource(subject, source);
  return subject;
}

interface Scratch extends Pick<ResolvedAddress, "location"> {
  readonly address: string;
}

async function resolveAddress({
  address,
  backends,
}: AddressSource): Promise<ResolvedAddress & { readonly registry: PluginRegistry }> {
  try {
    const registry = new PluginRegistry({ backends, from: import.meta.url });
    return { ...(await registry.resolve(address)), registry };
  } catch (error) {
    throw new CannotRunError(redactMessage(errorLine(error), address), { cause: error });
  }
}

/** A `scratch` that ignores its name would make the suite fill and destroy one fixed store. */
async function refuseSharedScratch(
  scratchNamed: (name: string) => Promise<Scratch>,
): Promise<void> {
  const { location: one } = await scratchNamed("conformance-one");
  const { location: other } = await scratchNamed("conformance-other");
  if (one.key === other.key && one.private !== true) {
    throw new CannotRunError("testing.scratch() must return a different store for each name");
  }
}

/** Derived from the store's random directory, so that every process computes the same name. */
function nameOf({ directory }: StoreContext): string {
  return `conformance-${createHash("sha256").update(directory).digest("hex").slice(0, 16)}`;
}
