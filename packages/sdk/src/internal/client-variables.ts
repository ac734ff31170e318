/**
 * The environment variables of other systems' clients: their syntax, and a warning for those that
 * have no effect here.
 */

import process from "node:process";

type Environment = Readonly<Record<string, string | undefined>>;

const warned = new Set<string>();

/**
 * Emits the process warning `ENGENHO_IGNORED_VARIABLE`, once for each message. It never has the
 * value.
 */
export function warnOfIgnoredVariable(variable: string, advice: string): void {
  const message = `${variable} is ignored: ${advice}`;
  if (warned.has(message)) return;
  warned.add(message);
  process.emitWarning(message, { code: "ENGENHO_IGNORED_VARIABLE" });
}

/**
 * Reads a variable as Go's `strconv.ParseBool` does. Undefined if it is not set, or has any other
 * text.
 */
export function booleanOfVariable(environment: Environment, variable: string): boolean | undefined {
  const text = environment[variable];
  if (text === undefined || text === "") return undefined;
  if (/^(?:1|t|true)$/i.test(text)) return true;
  if (/^(?:0|f|false)$/i.test(text)) return false;
  warnOfIgnoredVariable(variable, "set it to true or false");
  return undefined;
}

/**
 * Warns if a Go client would reach this server through a proxy. Our connections are always direct.
 */
export function warnOfIgnoredProxy(environment: Environment, server: URL): void {
  const upperCase = server.protocol === "https:" ? "HTTPS_PROXY" : "HTTP_PROXY";
  const variable = [upperCase, upperCase.toLowerCase()].find((name) => environment[name]);
  if (variable === undefined) return;
  const host = server.hostname.replace(/^\[(.*)\]$/, "$1");
  if (/^(?:localhost|::1|127(?:\.\d+){3})$/.test(host)) return;
  const port = server.port || (server.protocol === "https:" ? "443" : "80");
  const exceptions = (environment["NO_PROXY"] || environment["no_proxy"] || "").split(",");
  if (exceptions.some((exception) => isExcepted(host, port, exception.trim().toLowerCase())))
    return;
  const advice = `the connection to ${server.host} is direct; add ${host} to NO_PROXY if that is intended`;
  warnOfIgnoredVariable(variable, advice);
}

/** An item of `NO_PROXY` is `*`, a network, or an address or domain with an optional port. */
function isExcepted(host: string, port: string, exception: string): boolean {
  if (exception === "*" || exception === host) return true;
  if (exception.includes("/")) return isInNetwork(host, exception);
  const colon = exception.lastIndexOf(":");
  const hasPort = colon !== -1 && /^\d+$/.test(exception.slice(colon + 1));
  const ownPort = hasPort ? exception.slice(colon + 1) : port;
  const name = (hasPort ? exception.slice(0, colon) : exception)
    .replace(/^\[/, "")
    .replace(/\]$/, "");
  if (name === "" || ownPort !== port) return false;
  return host === name || host.endsWith(`.${name.replace(/^\*?\./, "")}`);
}

function isInNetwork(host: string, network: string): boolean {
  const { BlockList, isIP } = process.getBuiltinModule("node:net");
  const [address = "", bits = ""] = network.split("/");
  const version = isIP(address);
  const isValid = /^\d+$/.test(bits) && Number(bits) <= (version === 4 ? 32 : 128);
  if (version === 0 || version !== isIP(host) || !isValid) return false;
  const family = version === 4 ? "ipv4" : "ipv6";
  const list = new BlockList();
  list.addSubnet(address, Number(bits), family);
  return list.check(host, family);
}
