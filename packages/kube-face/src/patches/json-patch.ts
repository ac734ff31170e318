/**
 * JSON patch (RFC 6902), with kube-apiserver's limits and its extensions: a negative index counts
 * from the end, `replace` can add a field, and `test` takes an absent field for null.
 */

import { ApiError, badRequest, tooLarge } from "../http/api-error.ts";
import { isList, isObject, isSame, type Json, type JsonObject, mapValues } from "../values/json.ts";
import { checkKey, checkValue, maxRequestBytes } from "../values/limits.ts";
import { at, textAt } from "../values/read.ts";

const maxOperations = 10_000;
/**
 * Inserting into or removing from a list shifts the items after it. This bounds the total for one
 * patch.
 */
const maxShiftedItems = 200_000_000;

/**
 * Returns the patched value. The input is not modified.
 *
 * @throws ApiError 422 if an operation fails, 413 if the patch exceeds a limit.
 * @throws UnsafeValueError
 */
export function jsonPatch(value: Json, operations: Json): Json {
  if (!isList(operations) || !operations.every(isObject)) {
    throw badRequest("error decoding patch: a JSON patch must be a list of operations");
  }
  if (operations.length > maxOperations) {
    throw tooLarge(
      `The allowed maximum operations in a JSON patch is ${maxOperations}, got ${operations.length}`,
    );
  }
  const document = new PatchedDocument(value);
  for (const operation of operations) document.apply(operation);
  checkValue(document.root);
  return document.root;
}

/** kube-apiserver does not say which operation failed either. */
function rejected(): ApiError {
  const message = "the server rejected our request due to an error in our request";
  return new ApiError(422, "Invalid", message);
}

type Pointer = readonly string[];

/**
 * A private copy that is changed in place, so that an operation does not cost a copy of its
 * container.
 */
class PatchedDocument {
  root: Json;
  #copiedBytes = 0;
  #shiftedItems = 0;

  constructor(value: Json) {
    this.root = clone(value);
  }

  apply(operation: Json): void {
    const path = pointerOf(operation, "path");
    const op = textAt(operation, "op") ?? "";
    switch (op) {
      case "add":
        return this.#put(path, clone(operandOf(operation)), "insert");
      case "remove":
        return this.#remove(path);
      case "replace":
        return this.#put(path, clone(operandOf(operation)), "overwrite");
      case "move": {
        const from = pointerOf(operation, "from");
        const moved = this.#get(from);
        this.#remove(from);
        return this.#put(path, moved, "insert");
      }
      case "copy":
        return this.#put(path, this.#copy(pointerOf(operation, "from")), "insert");
      case "test":
        if (!isSame(this.#find(path) ?? null, at(operation, "value") ?? null)) throw rejected();
        return;
      default:
        throw rejected();
    }
  }

  /** Only the last step may be absent. */
  #find(path: Pointer): Json | undefined {
    let found: Json | undefined = this.root;
    for (const step of path) {
      if (isList(found)) found = found[indexOf(step, found.length)];
      else if (isObject(found)) found = at(found, step);
      else throw rejected();
    }
    return found;
  }

  #get(path: Pointer): Json {
    const found = this.#find(path);
    if (found === undefined) throw rejected();
    return found;
  }

  /** Each copy can double the document, so their total size is limited. */
  #copy(path: Pointer): Json {
    const source = this.#get(path);
    this.#copiedBytes += checkValue(source);
    if (this.#copiedBytes > maxRequestBytes) {
      const message = `the copy operations of a JSON patch may add at most ${maxRequestBytes} bytes`;
      throw new ApiError(422, "Invalid", message);
    }
    return clone(source);
  }

  #put(path: Pointer, value: Json, mode: "insert" | "overwrite"): void {
    const step = path.at(-1);
    if (step === undefined) {
      this.root = value;
      return;
    }
    const parent = this.#get(path.slice(0, -1));
    if (isObject(parent)) {
      checkKey(step);
      parent[step] = value;
      return;
    }
    if (!isList(parent)) throw rejected();
    const index =
      mode === "insert"
        ? indexOf(step === "-" ? "-1" : step, parent.length + 1)
        : indexOf(step, parent.length);
    if (mode === "insert") this.#countShift(parent.length - index);
    (parent as Json[]).splice(index, mode === "insert" ? 0 : 1, value);
  }

  #remove(path: Pointer): void {
    const step = path.at(-1);
    if (step === undefined) throw rejected();
    this.#get(path);
    const parent = this.#get(path.slice(0, -1));
    if (isList(parent)) {
      const index = indexOf(step, parent.length);
      this.#countShift(parent.length - index);
      (parent as Json[]).splice(index, 1);
    } else {
      delete (parent as JsonObject)[step];
    }
  }

  #countShift(items: number): void {
    this.#shiftedItems += items;
    if (this.#shiftedItems > maxShiftedItems) {
      throw tooLarge("the JSON patch shifts too many list items; replace the whole list instead");
    }
  }
}

function clone(value: Json): Json {
  if (isList(value)) return value.map(clone);
  return isObject(value) ? mapValues(value, clone) : value;
}

function operandOf(operation: Json): Json {
  const value = at(operation, "value");
  if (value === undefined) throw rejected();
  return value;
}

function pointerOf(operation: Json, field: "path" | "from"): Pointer {
  const pointer = at(operation, field);
  // A missing path must not mean the root, or a typo would replace the whole object.
  if (typeof pointer !== "string") throw rejected();
  if (pointer === "") return [];
  if (!pointer.startsWith("/")) throw rejected();
  const steps = pointer.slice(1).split("/");
  return steps.map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~"));
}

function indexOf(step: string, length: number): number {
  const index = /^[+-]?\d{1,9}$/.test(step) ? Number(step) : length;
  if (index < -length || index >= length) throw rejected();
  return index < 0 ? index + length : index;
}
