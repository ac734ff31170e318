/** A test manifest. This file does not import vitest, because child processes use it too. */

/** A Pod in YAML. The note distinguishes versions. */
export function podManifest(name: string, note: string = ""): Uint8Array {
  const metadata = `{name: ${JSON.stringify(name)}, namespace: default}`;
  return new TextEncoder().encode(
    `apiVersion: v1\nkind: Pod\nmetadata: ${metadata}\nnote: ${JSON.stringify(note)}\n`,
  );
}
