/** The columns that a CustomResourceDefinition declares, with their JSONPaths. */

import type { Kind } from "../kinds/kind.ts";
import { ageOf } from "../values/age.ts";
import { plainText } from "../values/json.ts";
import { at, listAt, numberAt, textAt } from "../values/read.ts";
import { age, type Column } from "./column.ts";
import { compileJsonPath } from "./json-path.ts";

export function customColumns(kind: Kind): readonly Column[] {
  const declared = listAt(kind.custom, "additionalPrinterColumns");
  if (declared.length === 0) return [age];
  return declared.map((one) => {
    const select = compileJsonPath(textAt(one, "jsonPath") ?? "");
    const isDate = at(one, "type") === "date";
    return {
      name: textAt(one, "name") ?? "",
      isWide: numberAt(one, "priority") > 0,
      cell: (object) => {
        if (select === undefined) return "<unsupported>";
        const value = select(object);
        if (value === undefined) return null;
        if (isDate) return ageOf(plainText(value));
        return typeof value === "object" ? JSON.stringify(value) : value;
      },
    };
  });
}
