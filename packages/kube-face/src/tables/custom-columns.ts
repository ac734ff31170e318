/** The columns that a CustomResourceDefinition declares, with their JSONPaths. */

import type { Kind } from "../kinds/kind.ts";
import { ageOf } from "../values/age.ts";
import { isList, type Json, plainText } from "../values/json.ts";
import { at, listAt, numberAt, textAt } from "../values/read.ts";
import { age, type Column } from "./column.ts";

/** `.name`, `['name']`, `[0]`, `[?(@.type=="Ready")]` */
const step =
  /\.([\w-]+(?:\\\.[\w-]+)*)|\['([^']*)'\]|\[(\d+)\]|\[\?\(@\.([\w-]+) ?== ?["']([^"']*)["']\)\]/g;

/** The first value that a column's JSONPath matches, if any. */
function valueAtPath(value: Json, path: string): Json | undefined {
  let found: Json | undefined = value;
  for (const [, dotted, quoted, index, key, wanted] of path.matchAll(step)) {
    const name = dotted?.replaceAll("\\.", ".") ?? quoted;
    if (name !== undefined) found = at(found, name);
    else if (!isList(found)) return undefined;
    else if (index !== undefined) found = found[Number(index)];
    else found = found.find((item) => at(item, key ?? "") === wanted);
  }
  return found;
}

export function customColumns(kind: Kind): readonly Column[] {
  const declared = listAt(kind.custom, "additionalPrinterColumns");
  if (declared.length === 0) return [age];
  return declared.map((one) => {
    const path = textAt(one, "jsonPath") ?? "";
    const isDate = at(one, "type") === "date";
    return {
      name: textAt(one, "name") ?? "",
      isWide: numberAt(one, "priority") > 0,
      cell: (object) => {
        const value = valueAtPath(object, path);
        if (value === undefined) return null;
        if (isDate) return ageOf(plainText(value));
        return typeof value === "object" ? JSON.stringify(value) : value;
      },
    };
  });
}
