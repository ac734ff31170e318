/** Packs an installed package again. npm may be missing, and cannot read Yarn's archives. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

const blockBytes = 512;
const maxNameBytes = 100;

/** A tarball of the directory without its node_modules, and with `manifest` as its package.json. */
export function tarballOf(directory: string, manifest: object): Uint8Array {
  const entries = filesBelow(directory).flatMap((path) => {
    const content =
      path === "package.json"
        ? Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`)
        : readFileSync(join(directory, path));
    const padding = Buffer.alloc((blockBytes - (content.length % blockBytes)) % blockBytes);
    return [headerOf(`package/${path}`, content.length), content, padding];
  });
  return gzipSync(Buffer.concat([...entries, Buffer.alloc(2 * blockBytes)]));
}

function filesBelow(directory: string, prefix = ""): readonly string[] {
  return readdirSync(join(directory, prefix), { withFileTypes: true })
    .filter(({ name }) => name !== "node_modules" && !name.endsWith(".tsbuildinfo"))
    .flatMap((entry) =>
      entry.isDirectory() ? filesBelow(directory, `${prefix}${entry.name}/`) : prefix + entry.name,
    )
    .toSorted();
}

/**
 * A ustar header, as POSIX defines it for pax(1). Its time is fixed, so equal files give equal
 * bytes.
 */
function headerOf(path: string, size: number): Buffer {
  const header = Buffer.alloc(blockBytes);
  const octal = (value: number, offset: number, digits: number): void =>
    void header.write(value.toString(8).padStart(digits, "0"), offset);
  const slash = path.length > maxNameBytes ? path.lastIndexOf("/") : -1;
  header.write(path.slice(slash + 1), 0);
  octal(0o644, 100, 7);
  octal(size, 124, 11);
  octal(Date.UTC(2000, 0) / 1000, 136, 11);
  header.write("0", 156); // a regular file
  header.write("ustar\u000000", 257);
  header.write(path.slice(0, Math.max(slash, 0)), 345);
  header.fill(" ", 148, 156); // the checksum counts its own field as spaces
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  octal(checksum, 148, 7);
  return header;
}
