/** An object with the store's marks belongs to the store only if its envelope names it. */

import { encodeEnvelope, type Revision } from "@engenho/sdk";
import { expect, test } from "vitest";
import type { ServedKind } from "../src/api/served-kinds.ts";
import { appliedManifest } from "../src/objects/applied-manifest.ts";
import { applyBody } from "../src/objects/apply-body.ts";
import { readObject } from "../src/objects/read-object.ts";
import type { StoreParts } from "../src/store-parts.ts";
import { configMap, refOf } from "./support.ts";

const kind: ServedKind = {
  kind: "ConfigMap",
  objectKind: "ConfigMap",
  group: "",
  plural: "configmaps",
  singular: "configmap",
  shortNames: [],
  categories: [],
  versions: ["v1"],
  verbs: [],
  isNamespaced: true,
};

test.for(["during", "after"])(
  "a controller's copy made %s the apply does not belong to the store",
  (when) => {
    const ref = refOf("one");
    const envelope = encodeEnvelope({ ref, format: "yaml", payload: configMap("one") });
    const entry = { ref, envelope, revision: "1" as Revision };
    const manifest = appliedManifest(entry);
    const parts = { store: "shop", prefix: "", writing: new Map() } as StoreParts;
    if (when === "during") parts.writing.set(entry.revision, { entry, manifest });
    const object = JSON.parse(applyBody(manifest, entry, parts, { resourceVersion: "1" }));
    expect(readObject(object, kind, parts).content?.type).toBe("put");
    object.metadata.namespace = "elsewhere";
    expect(readObject(object, kind, parts).content).toBeUndefined();
  },
);
