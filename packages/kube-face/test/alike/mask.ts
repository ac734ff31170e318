/** Masks the parts of kubectl's output that differ between two runs on the same server. */

const masks: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, "UID"],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g, "TIME"],
  [/\b\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, "TIME"],
  [/(resourceVersion"?: )"\d+"/g, "$1VERSION"],
  [/\b10(?:\.\d{1,3}){3}\b/g, "ADDRESS"],
  [/\b3[0-2]\d{3}\b/g, "NODEPORT"],
  [/(?<=\s)(?:\d+[smhd]){1,2}(?=\s|$)/gm, "AGE"],
  [/(Resource Version: +)\d+/g, "$1VERSION"],
  // The temporary files of `kubectl edit` and `kubectl diff`.
  [/\/tmp\/\S+(?:\t\S+ \S+ \S+)?/g, "FILE"],
  [/\b\d{4}-\d\d-\d\d \d\d:\d\d:\d\d [+-]\d{4} \w+/g, "TIME"],
];

/** Also collapses the padding between columns, whose width depends on the masked values. */
export function masked(output: string): string {
  let text = output;
  for (const [pattern, name] of masks) text = text.replaceAll(pattern, name);
  return text
    .split("\n")
    .map((line) => line.replaceAll(/(?<=\S) {2,}/g, "  ").trimEnd())
    .join("\n");
}
