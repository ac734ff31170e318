/** Reads a unit's live state: whether it is active, why not, and the end of its log. */
import type { LiveState } from "@engenho/sdk";
import type { Manager } from "./manager.ts";
/** Returns the live state of the unit with this name and type, such as `Service`. */
export type InspectUnit = (name: string, type: string) => Promise<Omit<LiveState, "ref">>;
/** @param journalArguments The arguments of journalctl that come before the unit's name. */
export declare function unitInspector(manager: Manager, journalArguments: readonly string[]): InspectUnit;
//# sourceMappingURL=live-unit.d.ts.map