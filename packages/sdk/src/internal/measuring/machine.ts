/** Describes the hardware of a run, without anything that identifies a person or a host. */

import { availableParallelism, cpus, release, totalmem, type } from "node:os";
import { arch, versions } from "node:process";

export interface Machine {
  /** The processor's model. */
  readonly cpu: string;
  readonly cores: number;
  readonly memoryGiB: number;
  readonly os: string;
  readonly node: string;
}

/** The current machine. */
export function currentMachine(): Machine {
  return {
    cpu: cpus()[0]?.model.trim() ?? "unknown",
    cores: availableParallelism(),
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    os: `${type()} ${release()} ${arch}`,
    node: versions.node,
  };
}
