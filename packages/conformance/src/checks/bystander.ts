/** A resource that traversals can lead to without leaving its store. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import type { ResourceRef } from "@engenho/sdk";
import type { Store } from "../stores/context.ts";
import { listFiles } from "../stores/files/image.ts";
import { rejection } from "./assertions.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";

export interface Bystander {
  readonly ref: ResourceRef;
  /** The files that are named after it, by their paths relative to the store's place. */
  readonly files: readonly string[];
  hasChanged(): boolean;
}

/** A temporary file or a lock may vanish at any time. */
const ownFile = /^bystander(?:\.(?!te?mp$|lock$|new$)[a-z]+)?$/;

export async function applyBystander(store: Store): Promise<Bystander> {
  const { ref, format, body } = fixturesOf(store.backend).manifest({ name: "bystander" });
  // Other requirements say that this must succeed.
  await rejection(store.backend.apply(format, body));
  const place = store.place();
  const files = [...listFiles(place).keys()].filter((path) => ownFile.test(basename(path)));
  const planted = files
    .map((file) => join(place.directory, file))
    .map((path) => ({ path, content: contentOf(path) }))
    // A file that is still empty may be filled in the background.
    .filter(({ content }) => content !== "" && content !== undefined);
  return {
    ref,
    files,
    hasChanged: () => planted.some(({ path, content }) => contentOf(path) !== content),
  };
}

function contentOf(path: string): string | undefined {
  if (!existsSync(path)) return undefined;
  return statSync(path).isFile() ? readFileSync(path, "latin1") : "no file";
}
