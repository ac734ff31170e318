/** What systemd shows of a unit: whether it runs, why not, and what it has said last. */
import type { LiveState } from "@engenho/sdk";
import type { Manager } from "./manager.ts";
/** What a store's systemd shows of one of its units. */
export type LookAtUnit = (name: string, type: string) => Promise<Omit<LiveState, "ref">>;
/** @param journal What journalctl is told before the name of the unit. */
export declare function liveUnits(manager: Manager, journal: readonly string[]): LookAtUnit;
//# sourceMappingURL=live-unit.d.ts.map