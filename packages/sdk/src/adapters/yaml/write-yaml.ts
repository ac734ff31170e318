/** Writes YAML in block style, such as `kubectl get -o yaml` prints it. */

import { BackendError } from "../../contract/index.ts";
import { DecimalNumber, type ManifestValue } from "../manifest-value.ts";
import { checkNumber, checkPrintDepth, TranslationText } from "../translation-text.ts";
import { inlineText, literalText } from "./text-style.ts";

/**
 * Serializes a value as one YAML document. Keys keep their order and numbers keep their digits.
 * Multi-line strings become literal blocks, and strings that YAML 1.1 would misread are quoted.
 *
 * @throws BackendError `unsupported_format` for ill-formed Unicode, a number too large for a
 *   double, or output that is too deep or too long.
 */
export function writeYaml(value: ManifestValue): Uint8Array {
  const writer = new YamlWriter();
  const scalar = inlineValue(value);
  if (scalar === undefined) writer.writeLines(value as Collection, 0, "");
  else writer.out.add(`${scalar}\n`);
  return writer.out.encode();
}

/**
 * Longer keys need the explicit `?` form: an implicit key's colon must be within 1,024 characters.
 */
const maxSimpleKeyLength = 1000;

type Mapping = ReadonlyMap<string, ManifestValue>;
type Collection = readonly ManifestValue[] | Mapping;

class YamlWriter {
  readonly out: TranslationText = new TranslationText();
  #depth = 0;

  /**
   * Writes a non-empty collection, indented by `indent` spaces. The first line is prefixed with
   * `first` instead.
   */
  writeLines(value: Collection, indent: number, first: string): void {
    checkPrintDepth(++this.#depth);
    let padding = first;
    if (value instanceof Map) {
      for (const [key, item] of value as Mapping) {
        this.#writeEntry(padding, key, item, indent);
        padding = " ".repeat(indent);
      }
    } else {
      for (const item of value as readonly ManifestValue[]) {
        this.out.add(`${padding}-`);
        if (!this.#writeScalar(item, indent)) this.writeLines(item as Collection, indent + 2, " ");
        padding = " ".repeat(indent);
      }
    }
    this.#depth--;
  }

  #writeEntry(padding: string, key: string, value: ManifestValue, indent: number): void {
    const name = inlineText(key);
    const isSimple = name.length <= maxSimpleKeyLength;
    this.out.add(isSimple ? `${padding}${name}:` : `${padding}? ${name}\n${" ".repeat(indent)}:`);
    if (this.#writeScalar(value, indent)) return;
    this.out.add("\n");
    // A list under an implicit key is not indented, as in kubectl's output.
    const nested = value instanceof Map || !isSimple ? indent + 2 : indent;
    this.writeLines(value as Collection, nested, " ".repeat(nested));
  }

  /**
   * Writes a value after a key or dash. Returns false for a collection, which needs its own lines.
   */
  #writeScalar(value: ManifestValue, indent: number): boolean {
    const block = typeof value === "string" ? literalText(value, indent) : undefined;
    const text = block ?? inlineValue(value);
    if (text === undefined) return false;
    this.out.add(block === undefined ? ` ${text}\n` : ` ${text}`);
    return true;
  }
}

/** Formats a value on one line. Returns undefined for a non-empty collection. */
function inlineValue(value: ManifestValue): string | undefined {
  if (typeof value === "string") return inlineText(value);
  if (value === null || typeof value === "boolean") return String(value);
  if (value instanceof DecimalNumber) return numberText(value);
  if (value instanceof Map) return value.size === 0 ? "{}" : undefined;
  return (value as readonly ManifestValue[]).length === 0 ? "[]" : undefined;
}

/** Handles two numbers that YAML readers misread: 1e400 becomes a string, and -0 becomes 0. */
function numberText(number: DecimalNumber): string {
  const text = checkNumber(number);
  if (text === "-0") return "-0.0";
  if (Number.isFinite(Number(text))) return text;
  throw new BackendError("unsupported_format", "a number is too large for YAML readers");
}
