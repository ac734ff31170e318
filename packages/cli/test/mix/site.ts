/** A directory with a cluster file, for tests that change the file and its parts. */

import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { configMap, engenho, fileWith, names, temporaryDirectory } from "../support.ts";

export const split = { routes: [{ kinds: ["Secret"], store: "./secrets" }], otherwise: "./rest" };

/** What `shown` returns for the default manifests. */
export const both = "secret/login\nconfigmap/settings";

export function secret(name: string, bytes = 3): string {
  const data = Buffer.alloc(bytes).toString("base64");
  return `{ apiVersion: v1, kind: Secret, metadata: { name: ${name} }, data: { key: ${data} } }\n---\n`;
}

export async function siteWith(
  store: unknown,
  manifests = secret("login") + configMap("settings"),
) {
  const root = await temporaryDirectory();
  const file = join(root, "m.yaml");
  /** The stored manifests and the stores' own markers, with their content. */
  const files = async (): Promise<readonly string[]> => {
    const paths = (await readdir(root, { recursive: true })).filter((path) =>
      /\/[^.][^/]*\.(json|envelope)$/.test(path),
    );
    return Promise.all(
      paths.sort().map(async (path) => path + (await readFile(join(root, path), "latin1"))),
    );
  };
  const site = {
    root,
    file,
    path: (name: string) => join(root, name),
    route: (next: unknown) =>
      writeFile(
        file,
        JSON.stringify({ faces: [{ name: "shop", protocol: "kubernetes", port: 0, store: next }] }),
      ),
    apply: async (text: string) =>
      engenho("apply", "-f", await fileWith("m.yaml", text), "-s", file),
    shown: () => names("secrets,configmaps", file),
    /** Runs a command that must fail without changing a store, and returns its output. */
    async refusal(...args: readonly string[]): Promise<string> {
      const before = await files();
      const { status, stdout, stderr } = await engenho(
        ...(args.length > 0 ? args : ["serve", file]),
      );
      expect(status, stderr).not.toBe(0);
      expect(await files()).toEqual(before);
      return stdout + stderr;
    },
    /** The file of an object in a part. */
    async fileOf(part: string, name: string): Promise<string> {
      const paths = await readdir(join(root, part), { recursive: true });
      return join(root, part, paths.find((path) => path.includes(`/${name}.`)) ?? "missing");
    },
  };
  await site.route(store);
  if (manifests !== "") expect(await site.apply(manifests)).toMatchObject({ status: 0 });
  return site;
}
