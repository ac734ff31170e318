/** Moves a Secret's `stringData` into `data`, as kube-apiserver does with every write. */

import { isObject, type JsonObject, mapValues, plainText } from "./json.ts";
import { objectAt } from "./read.ts";

export function withEncodedStrings(secret: JsonObject): JsonObject {
  const { stringData, ...rest } = secret;
  if (!isObject(stringData)) return secret;
  const encoded = mapValues(stringData, (value) =>
    Buffer.from(plainText(value)).toString("base64"),
  );
  return { ...rest, data: { ...objectAt(rest, "data"), ...encoded } };
}
