/** Removes secrets from an address before it is shown. */

/** Up to the last @, because a password may contain any character. `kube:user@cluster` has no password and does not match. */
const userInfo =
  /^(\s*[a-z][\w+.-]*:\/\/|\s*[a-z][\w+.-]*:(?=[^@]*:)|(?=[^@/]*:[^@]*@[^/?]*:\d))(.*)@/is;

/** `?password=…`, and the `;pwd=…` of connection strings. */
const secretParameter =
  /([?&;\s][\w.-]{0,40}(?:pass|pwd|secret|token|key|auth|cred|sig)[\w.-]{0,40}=)([^&]*)/gi;

/**
 * Returns the address with `***` in place of a user and password, and of parameters whose names suggest a secret.
 *
 * @example
 * redactAddress("redis://app:hunter2@host/shop?db=2"); // "redis://***@host/shop?db=2"
 */
export function redactAddress(address: string): string {
  return address.replace(secretParameter, "$1***").replace(userInfo, "$1***@");
}

/** Returns a message without the address's secrets. Use it on errors of client libraries, which often quote a URL. */
export function redactMessage(message: string, address: string): string {
  let redacted = message.replaceAll(address, () => redactAddress(address));
  for (const secret of secretsOf(address)) {
    // A password such as "redis" would otherwise garble ordinary words.
    const escaped = secret.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);
    redacted = redacted.replaceAll(new RegExp(`(?<![a-z\\d])${escaped}(?![a-z\\d])`, "g"), "***");
  }
  return redacted;
}

function secretsOf(address: string): readonly string[] {
  const credentials = userInfo.exec(address)?.[2] ?? "";
  const password = credentials.slice(credentials.indexOf(":") + 1);
  const values = [...address.matchAll(secretParameter)].map((match) => match[2] ?? "");
  const secrets = [password, ...values].filter((secret) => secret !== "");
  return secrets.flatMap((secret) => [secret, decodedOrSame(secret)]);
}

function decodedOrSame(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
