/** Which objects with the store's marks are the store's. */

import { encodeEnvelope, type Revision } from "@engenho/sdk";
import { expect, test } from "vitest";
import type { ServedKind } from "../src/api/served-kinds.ts";
import { appliedManifest, applyBody } from "../src/objects/applied-manifest.ts";
import { readObject } from "../src/objects/read-object.ts";
import type { StoreParts } from "../src/store-parts.ts";
import { configMap, refOf } from "./support.ts";

const names = { kind: "ConfigMap", objectKind: "ConfigMap", group: "", plural: "configmaps" };
const kind: ServedKind = { ...names, versions: ["v1"], isNamespaced: true };

test.for(["during", "after"])("a controller's copy, made %s the apply, is not", (when) => {
  const ref = refOf("one");
  const envelope = encodeEnvelope({ ref, format: "yaml", payload: configMap("one") });
  const entry = { ref, envelope, revision: "1" as Revision };
  const manifest = appliedManifest(entry);
  const parts = { store: "shop", prefix: "", writing: new Map() } as StoreParts;
  if (when === "during") parts.writing.set(entry.revision, { entry, manifest });
  const object = JSON.parse(applyBody(manifest, entry, parts, {}));
  expect(readObject(object, kind, parts)?.type).toBe("put");
  object.metadata.namespace = "elsewhere";
  expect(readObject(object, kind, parts)).toBeUndefined();
});
