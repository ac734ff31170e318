/** Selects the objects that a command reads, and warns of those that damage may hide. */

import type { Options, Terminal } from "../command.ts";
import { visible } from "../terminal/visible.ts";
import type { Client } from "./kind.ts";
import { type Selected, selectObjects } from "./select-objects.ts";

export async function selectForReading(
  values: readonly string[],
  options: Options,
  client: Client,
  terminal: Terminal,
): Promise<readonly Selected[]> {
  const onDamaged = (reason: string): void => terminal.log(visible(`warning: ${reason}`));
  const kinds = await client.kinds();
  // A kind is unknown if its definition is damaged.
  const warnOfDefinitions = async (): Promise<void> => {
    const definitions = kinds.find(({ kind }) => kind === "CustomResourceDefinition");
    await definitions?.table({ onDamaged }).catch(() => undefined);
  };
  try {
    const selected = await selectObjects(values, options, client, kinds);
    if (selected.some(({ kind }) => kind.isUndefined)) await warnOfDefinitions();
    return selected.map(({ kind, query }) => ({ kind, query: { ...query, onDamaged } }));
  } catch (error) {
    await warnOfDefinitions();
    throw error;
  }
}
