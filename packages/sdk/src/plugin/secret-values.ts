/** Decides which values of variables and flags are secrets, and masks them wherever they stand. */

import { passwordName } from "./find-passwords.ts";
import { patternOf, secretsOf, spellingsOf } from "./redact-address.ts";

/** A shorter value would garble ordinary text. */
const shortestSecret = 6;

/** A line of a value, such as a private key, is masked on its own from this length. */
const shortestLine = 16;

/** Besides the names of secret parameters: `REDISCLI_AUTH`, `DB_PASSWORD_2`, `SECRET_KEY_BASE`. */
const otherSecretName = /(?:auth|credentials?)$|(?:password|secret_key|token)[_-](?:base|\d+)$/i;

/** The shell's directories, a program that asks for a password, and a switch that turns one off. */
const harmlessName = /^(?:OLD)?PWD$|ASKPASS$|^--no-/;

/** Words that messages need, and that protect nothing as a password. */
const commonWord = /^(?:default|disabled|enabled|engenho|password|postgres|required|secret)$/i;

/** Such a setting often names a file instead, as `PGSSLKEY` does. */
const fileName = /(?:key|credentials?)$/i;

/** A key in base64 may start with a slash too, but it has capitals and no dot. */
const filePath = /\.(?:crt|der|json|key|p12|pem|pfx)$|^[.~]*(?:\/[a-z\d_.-]+){2,}$/;

/** A URL or a connection string, which may hold a password whatever its variable is called. */
const connection = /^[a-z][\w+.:-]*:\/\/|(?:^|[\s;])(?:password|pwd|accountkey)\s*=/i;

const seen = new Set<string>();

/** The longest first, because one secret may be a part of another. */
let patterns: readonly { readonly text: string; readonly pattern: string | RegExp }[] = [];

/** Whether a variable or flag with this name holds a secret, and not only the path of one. */
export function isSecretValue(name: string, value: string): boolean {
  if (harmlessName.test(name) || (fileName.test(name) && filePath.test(value))) return false;
  return passwordName.test(name) || otherSecretName.test(name);
}

/** From now on, the secrets in the value of this variable or flag are masked. */
export function protectValue(name: string, value: string): void {
  const setting = `${name}=${value}`;
  if (seen.has(setting)) return;
  seen.add(setting);
  if (isSecretValue(name, value)) {
    const lines = value.split("\n").map((line) => line.trim());
    add([value.trim(), ...lines.filter((line) => line.length >= shortestLine)]);
  }
  if (connection.test(value)) add(secretsOf(value));
  // `ETCDCTL_USER` and `NOMAD_HTTP_AUTH` have the form `user:password`.
  else if (/(?:user|auth)$/i.test(name) && value.includes(":"))
    add([value.slice(value.indexOf(":") + 1)]);
}

/** Calls {@link protectValue} for each variable. */
export function protectEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
): void {
  for (const [name, value = ""] of Object.entries(environment)) protectValue(name, value);
}

/** Masks the protected values in a text. */
export function maskValues(text: string): string {
  let masked = text;
  for (const { pattern } of patterns) masked = masked.replaceAll(pattern, "***");
  return masked;
}

function add(secrets: readonly string[]): void {
  const added = secrets
    .filter((secret) => secret.length >= shortestSecret && !commonWord.test(secret))
    .flatMap(spellingsOf)
    .filter((text) => text.length >= shortestSecret)
    .map((text) => ({ text, pattern: patternOf(text) }));
  patterns = [...patterns, ...added].toSorted((a, b) => b.text.length - a.text.length);
}
