/** The container runtime of a Pod. */

import { imageName } from "./spec/patterns.ts";

export type RuntimeName = "podman" | "docker";

export interface Runtime {
  /** The executable. It is looked up in systemd's `PATH`. */
  readonly name: RuntimeName;
  /** docker has no Pods, so a container of this image holds a Pod's network. Empty for podman. */
  readonly pauseImage: string;
}

/** @throws TypeError For an unknown runtime, or for docker without a pause image. */
export function chooseRuntime(name = "podman", pauseImage = ""): Runtime {
  if (name === "podman") return { name, pauseImage: "" };
  if (name !== "docker") throw new TypeError('runtime must be "podman" or "docker"');
  if (!imageName.test(pauseImage))
    throw new TypeError("docker needs pauseImage, an image that only sleeps");
  return { name, pauseImage };
}
