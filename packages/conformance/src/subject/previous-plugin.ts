/** The hooks with which a plugin's last release uses the same scratch stores. */

import type { PluginTesting, StoreLocation } from "@engenho/sdk";
import { CannotRunError } from "./cannot-run-error.ts";
import { errorLine } from "./error-line.ts";
import type { StoreContext, Subject } from "./subject.ts";

export interface PreviousPlugin {
  readonly testing: Pick<PluginTesting, "destroy"> | undefined;
  locate(address: string): Promise<StoreLocation>;
}

export interface PreviousHooks {
  readonly open: Subject["open"];
  /** Removes what only the old layout has. A failed check may leave a store in that layout. */
  destroy(context: StoreContext): Promise<void>;
}

/** The addresses of the new version's plugin. */
interface Addresses {
  readonly original: string;
  /** Those of two different scratch stores. */
  readonly examples: readonly string[];
  scratchOf(context: StoreContext): Promise<string>;
}

export async function previousHooks(
  previous: PreviousPlugin,
  { original, examples, scratchOf }: Addresses,
): Promise<PreviousHooks> {
  await refuseSameStores(previous, [original, ...examples]);
  const used = new Set<string>();
  return {
    async open(context) {
      const location = await previous.locate(await scratchOf(context));
      used.add(context.directory);
      return await location.open({ create: true, defaultNamespace: "default" });
    },
    async destroy(context) {
      if (!used.delete(context.directory)) return;
      try {
        await previous.testing?.destroy(await scratchOf(context));
      } catch {
        // The new version may have removed tables that this hook expects.
      }
    },
  };
}

/** A release that ignores a new parameter would take a scratch store for the user's own. */
async function refuseSameStores(
  previous: PreviousPlugin,
  addresses: readonly string[],
): Promise<void> {
  const locations = await Promise.all(addresses.map((each) => previous.locate(each))).catch(
    (cause: unknown) => {
      const reason = `the previous version refuses the address: ${errorLine(cause)}`;
      throw new CannotRunError(`${reason}; use one that both versions accept`, { cause });
    },
  );
  if (locations.some((location) => location.private === true))
    throw new CannotRunError("the previous version's stores are private, so none can be upgraded");
  if (new Set(locations.map(({ key }) => key)).size === addresses.length) return;
  throw new CannotRunError(
    "the previous version does not tell scratch stores from each other, or from the store at the address; testing.scratch() must return addresses that both versions understand",
  );
}
