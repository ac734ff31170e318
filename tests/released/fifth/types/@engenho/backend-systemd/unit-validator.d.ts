/** Validates units before they are stored, by having systemd load them under temporary names. */
import type { Manager } from "./manager.ts";
import type { Unit } from "./unit.ts";
export interface UnitValidator {
    /**
     * @throws BackendError `invalid_manifest`, with systemd's message, if systemd cannot load the
     *   unit.
     */
    validate(unit: Unit): Promise<void>;
    /** Removes the temporary files, including those that a killed process left. */
    close(): void;
}
/**
 * A new file makes systemd rescan all its directories, which takes ten times as long as loading a
 * unit. Units are therefore validated in batches, and the first file of a batch is emptied and
 * reused. systemd unloads an idle unit at once, so it reads that file again.
 *
 * @param directory A unit directory in memory, such as /run/systemd/system.
 * @param prefix The start of the names of this store's temporary files.
 */
export declare function createUnitValidator(directory: string, prefix: string, manager: Manager): UnitValidator;
//# sourceMappingURL=unit-validator.d.ts.map