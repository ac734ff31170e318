/** Addresses of Nomad clusters: `nomad://host:4646/store`, and `nomad:store` with `NOMAD_ADDR`. */

import { type BackendPlugin, invalidAddress, parameter, parseAddress } from "@engenho/sdk";
import { readFileOfVariable, withoutUndefined } from "@engenho/sdk/internal";
import { createNomadBackend } from "./create-nomad-backend.ts";
import type { NomadBackendOptions } from "./nomad-options.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Opens `nomad://host:4646[/store]` and `nomad:[store]`, with the parameters `adopt`, `createNamespaces` and `timeout`. The token,
 * region, namespace and certificates come from the `NOMAD_*` variables of Nomad's own command.
 */
export const plugin: BackendPlugin = {
  version: 1,
  help: [
    [
      "nomad://host:4646",
      "the store's jobs in Nomad; parameters: adopt, createNamespaces, timeout",
    ],
    ["nomad:", "the same, on the server in NOMAD_ADDR"],
  ],
  parse(address, { environment }) {
    const options = optionsOf(address, environment);
    const {
      store = "engenho",
      region = "",
      namespace = "",
      adopt,
      createNamespaces,
      timeoutMs,
    } = options;
    // The host and path only: NOMAD_ADDR may hold the password of a proxy.
    const { host, pathname } = new URL(options.address);
    return {
      key: JSON.stringify([host, pathname, region, namespace, store]),
      settings: { adopt, createNamespaces, timeoutMs },
      open: () => createNomadBackend(options),
    };
  },
};

function optionsOf(text: string, environment: Environment): NomadBackendOptions {
  const { target, parameters } = parseAddress(text, {
    adopt: parameter.boolean,
    createNamespaces: parameter.boolean,
    timeout: parameter.duration,
  });
  const variable = (name: string): string | undefined => environment[`NOMAD_${name}`] || undefined;
  const [whole, host, store] = /^(?:\/\/([^/@]+)(?:\/|$))?([\w.-]+)?$/.exec(target) ?? [];
  const address = host === undefined ? variable("ADDR") : `http://${host}`;
  if (whole === undefined || address === undefined || !URL.canParse(address)) {
    throw invalidAddress(
      "invalid Nomad address: write nomad://host:4646[/store], or nomad:[store] with NOMAD_ADDR set",
    );
  }
  const { timeout, ...flags } = parameters;
  return {
    address,
    ...withoutUndefined({
      ...flags,
      store,
      timeoutMs: timeout,
      token: variable("TOKEN"),
      region: variable("REGION"),
      namespace: variable("NAMESPACE") === "*" ? undefined : variable("NAMESPACE"),
      tls: address.startsWith("https:") ? tlsOf(environment) : undefined,
    }),
  };
}

function tlsOf(environment: Environment): NomadBackendOptions["tls"] {
  return withoutUndefined({
    ca: readFileOfVariable(environment, "NOMAD_CACERT"),
    cert: readFileOfVariable(environment, "NOMAD_CLIENT_CERT"),
    key: readFileOfVariable(environment, "NOMAD_CLIENT_KEY"),
  });
}
