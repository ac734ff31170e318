/** Checks the address that a server tells its clients. */

/** Whether a host stands for every address of the machine, as `0.0.0.0` and `::` do. */
export function isWildcardHost(host: string): boolean {
  return /^\[?[0.:]*\]?$/.test(host);
}

/** Whether the text is `scheme://host:port`, with a host that clients can connect to. */
export function isServerUrl(text: string, scheme: "http" | "https"): boolean {
  const prefix = `${scheme}://`;
  const colon = text.lastIndexOf(":");
  const host = text.slice(prefix.length, colon);
  if (!text.startsWith(prefix) || !/^[1-9]\d*$/.test(text.slice(colon + 1))) return false;
  return !/[\s/?#@]/.test(host) && URL.canParse(text) && !isWildcardHost(host);
}
