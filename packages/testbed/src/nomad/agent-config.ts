/**
 * The configuration of a test agent. It keeps all of the agent's traffic on the loopback address.
 */

/** What differs between agents. */
export interface AgentPlan {
  readonly name: string;
  readonly region: string;
  readonly dataDirectory: string;
  readonly ports: AgentPorts;
  /** The serf ports of all servers of the cluster, including this one. */
  readonly serfPorts: readonly number[];
  /** A loopback port that nothing listens on. Consul, Vault and Docker are pointed at it. */
  readonly closedPort: number;
  readonly hasClient: boolean;
  readonly hasAcl: boolean;
  /** Overrides `job_max_source_size`. */
  readonly maxSourceSize: string | undefined;
}

export interface AgentPorts {
  readonly http: number;
  readonly rpc: number;
  readonly serf: number;
}

/**
 * Returns the agent's configuration file in HCL. Connection limits keep their defaults, as on a
 * user's server.
 */
export function agentConfig(plan: AgentPlan): string {
  const closed = `127.0.0.1:${plan.closedPort}`;
  return `
name                 = "${plan.name}"
region               = "${plan.region}"
data_dir             = ${JSON.stringify(plan.dataDirectory)}
bind_addr            = "127.0.0.1"
disable_update_check = true
log_level            = "warn"

ports {
  http = ${plan.ports.http}
  rpc  = ${plan.ports.rpc}
  serf = ${plan.ports.serf}
}
advertise {
  http = "127.0.0.1"
  rpc  = "127.0.0.1"
  serf = "127.0.0.1"
}
consul {
  address          = "${closed}"
  grpc_address     = "${closed}"
  auto_advertise   = false
  server_auto_join = false
  client_auto_join = false
}
vault {
  enabled = false
  address = "http://${closed}"
}
acl {
  enabled = ${plan.hasAcl}
}
server {
  enabled          = true
  bootstrap_expect = ${plan.serfPorts.length}
  ${plan.maxSourceSize === undefined ? "" : `job_max_source_size = "${plan.maxSourceSize}"`}
  ${plan.serfPorts.length > 1 ? serverJoin(plan.serfPorts) : ""}
}
${plan.hasClient ? client : ""}
plugin "raw_exec" {
  config {
    enabled    = true
    no_cgroups = true
  }
}
plugin "docker" {
  config {
    endpoint = "tcp://${closed}"
  }
}
`;
}

/** The denied fingerprinters would query cloud metadata addresses, Consul and Vault. */
const client = `
client {
  enabled           = true
  network_interface = "lo"
  cpu_total_compute = 4000
  options {
    "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean,consul,vault"
    "driver.allowlist"     = "raw_exec"
  }
}`;

function serverJoin(serfPorts: readonly number[]): string {
  return `server_join {
    retry_join     = ${JSON.stringify(serfPorts.map((port) => `127.0.0.1:${port}`))}
    retry_interval = "1s"
  }`;
}
