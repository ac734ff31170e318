/** Decides which values of variables and flags are secrets, and masks them wherever they stand. */

import { passwordName } from "./find-passwords.ts";
import { patternOf, secretsOf, spellingsOf } from "./redact-address.ts";

/** A shorter value would garble ordinary text. */
const shortestSecret = 6;

/** A line of a value, such as a private key, is masked on its own from this length. */
const shortestLine = 16;

/** Besides the names of secret parameters: `REDISCLI_AUTH` and `DB_PW`. */
const otherSecretName = /(?:auth|authorization|credentials?|(?<![a-z])pw)$/i;

/** A name that only contains the word, as `DB_PASSWORD_READER` does. */
const passwordInside = /passw(?:or)?d[_-]/i;

/** What may follow the name of a secret, as in `API_TOKEN_PROD` and `SECRET_KEY_BASE`. */
const qualifier = /^[_-](?:\d+|base|ci|dev|live|new|old|prod|production|staging|test)$/i;

/** The end of a name that says something about a password, as `PASSWORD_FILE` does. */
const settingName =
  /[_-](?:algorithm|cmd|command|dir|enabled|encryption|env|field|file|hasher|id|length|method|mode|name|path|policy|prompt|ref|required|stdin|timeout|ttl|type|url|var)$/i;

/** Many keys only identify something, as `SONAR_PROJECT_KEY` does. These are secrets. */
const secretKeyKinds: readonly string[] =
  "access account admin api app auth client deploy encryption hmac jwt license master private secret service shared signing ssh ssl tls".split(
    " ",
  );

/** A token has a run of letters and digits of this length. */
const shortestToken = 16;

const uuid = /^[\da-f]{8}-[\da-f-]{27}$/;

/** The shell's directories, a program that asks for a password, and a switch that turns one off. */
const harmlessName = /^(?:OLD)?PWD$|ASKPASS$|^--no-/;

/** Words that messages need, and that protect nothing as a password. */
const commonWord = /^(?:default|disabled|enabled|engenho|password|postgres|required|secret)$/i;

/** Such a setting often names a file instead, as `PGSSLKEY` does. */
const fileName = /(?:key|credentials?)$/i;

const keyFile = /\.(?:crt|der|json|key|p12|pem|pfx)$/;

/** A key in base64 may start with a slash too, but it has capitals. */
const lowerCasePath = /^[.~]*(?:\/[a-z\d_.-]+){2,}$/;

/** A URL or a connection string may hold a password, whatever its variable is called. */
const url = /^[a-z][\w+.:-]*:\/\//i;
const passwordSetting = /(?:^|[\s;])(?:password|pwd|accountkey) ?=/i;

/** `user:password@tcp(host)/name`, the form of Go's client for MySQL. */
const goDataSource = /^[\w.-]*:(.+)@(?:(?:tcp[46]?|unix)\(|\/)/s;

const httpHeader = /^([\w-]+):(.+)$/;

const seen = new Set<string>();

/** The longest first, because one secret may be a part of another. */
let patterns: readonly { readonly text: string; readonly pattern: string | RegExp }[] = [];

/** Whether a variable or flag with this name holds a secret, and not only the path of one. */
export function isSecretValue(name: string, value: string): boolean {
  const stem = withoutQualifiers(name);
  if (harmlessName.test(stem) || settingName.test(stem)) return false;
  if (fileName.test(stem) && isPath(value)) return false;
  if (/key$/i.test(stem) && !isSecretKeyName(stem)) return isToken(value);
  if (passwordName.test(stem) || otherSecretName.test(stem)) return true;
  return passwordInside.test(stem) && !isPath(value);
}

/** From now on, the secrets in the value of this variable or flag are masked. */
export function protectValue(name: string, value: string): void {
  const setting = `${name}=${value}`;
  if (seen.has(setting)) return;
  seen.add(setting);
  if (isSecretValue(name, value)) {
    const lines = value.split("\n").map((line) => line.trim());
    const credentials = value.trim().replace(/^(?:basic|bearer|token) +/i, "");
    add([credentials, ...lines.filter((line) => line.length >= shortestLine)]);
  }
  const [, header, field = ""] = httpHeader.exec(value) ?? [];
  if (header !== undefined) protectValue(`_${header}`, field.trim());
  protectMembers(value);
  add(goDataSource.exec(value)?.slice(1) ?? []);
  if (url.test(value) || passwordSetting.test(value)) add(secretsOf(value));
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

function withoutQualifiers(name: string): string {
  const words = name.split(/(?=[_-])/);
  return words.slice(0, words.findLastIndex((word) => !qualifier.test(word)) + 1).join("");
}

function isSecretKeyName(name: string): boolean {
  const start = name.toLowerCase().replace(/[_-]?key$/, "");
  return /^-*key$/i.test(name) || secretKeyKinds.some((kind) => start.endsWith(kind));
}

/** A long run of letters with a digit or a capital inside, or a UUID. */
function isToken(value: string): boolean {
  const runs = value.split(/[^a-zA-Z\d+/]/).filter((run) => run.length >= shortestToken);
  return runs.some((run) => /\d|[a-z][A-Z]/.test(run)) || uuid.test(value.trim());
}

function isPath(value: string): boolean {
  return keyFile.test(value) || lowerCasePath.test(value);
}

/** Treats each string in a JSON object as a variable with its member's name. */
function protectMembers(value: string): void {
  if (!value.includes("{")) return;
  try {
    JSON.parse(value, (member, text: unknown) => {
      if (typeof text === "string") protectValue(`_${member}`, text);
      return text;
    });
  } catch {
    // The value is not JSON.
  }
}

function add(secrets: readonly string[]): void {
  const added = secrets
    .filter((secret) => secret.length >= shortestSecret && !commonWord.test(secret))
    .flatMap(spellingsOf)
    .filter((text) => text.length >= shortestSecret)
    .map((text) => ({ text, pattern: patternOf(text) }));
  patterns = [...patterns, ...added].toSorted((a, b) => b.text.length - a.text.length);
}
