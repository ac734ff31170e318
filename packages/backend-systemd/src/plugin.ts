/** Addresses of this machine's systemd: `systemd:`, `systemd:user` and `systemd:pods`. */

import {
  BackendError,
  type BackendPlugin,
  invalidAddress,
  parameter,
  parseAddress,
} from "@engenho/sdk";
import { createSupervisedBackend } from "./create-supervised-backend.ts";
import { createSystemdBackend } from "./create-systemd-backend.ts";

/**
 * Opens `systemd:` (system units), `systemd:user` (the user's units) and `systemd:pods` (Pods). All
 * accept the parameter `adopt`; `systemd:pods` also accepts `runtime` and `pauseImage`.
 */
export const plugin: BackendPlugin = {
  version: 1,
  help: [
    ["systemd:", "this machine's units; systemd:user for the user's; parameter: adopt"],
    ["systemd:pods", "Pods that systemd runs; parameters: adopt, runtime, pauseImage"],
  ],
  parse(address) {
    const { target, parameters } = parseAddress(address, {
      adopt: parameter.boolean,
      runtime: parameter.oneOf("podman", "docker"),
      pauseImage: parameter.text,
    });
    const location = { key: `systemd:${target}`, settings: parameters };
    if (target === "pods") {
      if (parameters.runtime === "docker" && parameters.pauseImage === undefined) {
        throw invalidAddress(
          "runtime=docker needs an image that only sleeps: add &pauseImage=IMAGE",
        );
      }
      return {
        ...location,
        otherKinds: "/var/lib/engenho/other-kinds",
        open: ({ readOnly = false }) => createSupervisedBackend({ ...parameters, readOnly }),
      };
    }
    if (target !== "" && target !== "user") {
      throw invalidAddress("invalid systemd address: use systemd:, systemd:user or systemd:pods");
    }
    if (parameters.runtime !== undefined || parameters.pauseImage !== undefined) {
      throw invalidAddress("runtime and pauseImage apply only to Pods: use systemd:pods");
    }
    const userUnits = target === "user";
    return {
      ...location,
      open: ({ readOnly = false }) => createSystemdBackend({ ...parameters, userUnits, readOnly }),
    };
  },
  testing: { scratch: refuseTesting, destroy: refuseTesting },
};

function refuseTesting(): never {
  const problem =
    "systemd cannot be tested by its address, because the suite would start services on this host";
  throw new BackendError(
    "unsupported",
    `${problem}: to check your store, run engenho doctor on it`,
  );
}
