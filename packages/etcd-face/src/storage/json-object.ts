/**
 * Edits JSON with the runtime's own parser. Each start reads every object that another program
 * wrote, and the SDK's reader would take several times as long as opening the store.
 */

type Fields = Record<string, unknown>;

/** Finds every number that a double may not keep as it is written, and some strings. */
const inexactNumber = /[:,[]\s*-?\d(?:\d{15}|\d*[.eE])/;

const openingBrace = "{".charCodeAt(0);
const decoder = new TextDecoder("utf-8", { fatal: true });

/** An object inside a document. It notes whether the document has changed. */
export class JsonObject {
  readonly #fields: Fields;
  readonly #document: { isChanged: boolean };

  private constructor(fields: Fields, document: { isChanged: boolean }) {
    this.#fields = fields;
    this.#document = document;
  }

  /**
   * Returns the edited document, or the same bytes if nothing has changed. Returns undefined if
   * they are no JSON object, or if `change` returns false. `change` may be called twice.
   */
  static edit(json: Uint8Array, change: (root: JsonObject) => boolean): Uint8Array | undefined {
    // kube-apiserver does not accept a byte order mark.
    const document = { isChanged: json[0] !== openingBrace };
    try {
      const text = decoder.decode(json);
      const root: unknown = JSON.parse(text);
      if (!isFields(root) || !change(new JsonObject(root, document))) return undefined;
      if (!document.isChanged) return json;
      if (!inexactNumber.test(text)) return Buffer.from(JSON.stringify(root));
      const exact = JSON.parse(text, keepDigits) as Fields;
      change(new JsonObject(exact, document));
      return Buffer.from(JSON.stringify(exact));
    } catch {
      // It is not UTF-8, not JSON, or nested too deeply.
      return undefined;
    }
  }

  get(name: string): unknown {
    return this.#fields[name];
  }

  /** As in Kubernetes, null and an empty string count as absent. */
  has(name: string): boolean {
    return (this.get(name) ?? "") !== "";
  }

  /** Undefined removes the field. */
  set(name: string, value: unknown): void {
    if (this.get(name) === value) return;
    this.#fields[name] = value;
    this.#document.isChanged = true;
  }

  setDefault(name: string, value: unknown): void {
    if (!this.has(name)) this.set(name, value);
  }

  /** The object in a field. Any other value is replaced by an empty object. */
  at(name: string): JsonObject {
    const value = this.get(name);
    const fields = isFields(value) ? value : {};
    this.set(name, fields);
    return new JsonObject(fields, this.#document);
  }

  /** The objects of the list in a field. */
  objectsAt(name: string): readonly JsonObject[] {
    const list = this.get(name);
    if (!Array.isArray(list)) return [];
    return list.filter(isFields).map((fields) => new JsonObject(fields, this.#document));
  }
}

/** Arrays and raw numbers have other prototypes. */
function isFields(value: unknown): value is Fields {
  return value instanceof Object && Object.getPrototypeOf(value) === Object.prototype;
}

function keepDigits(_name: string, value: unknown, context?: { source?: string }): unknown {
  const source = context?.source;
  const isExact = typeof value !== "number" || source === undefined || source === `${value}`;
  return isExact ? value : JSON.rawJSON(source);
}
