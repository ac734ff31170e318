/**
 * The backend's members are read-only, and each access returns a new value. Capability lists are
 * reversed, the name contains pattern and format characters, and diagnostics contain values that
 * are not JSON.
 *
 * Why this is correct: capabilities only have to stay equal, their lists have no order, and a
 * backend may add any field to its diagnostics (CORE-008).
 */

import { defineSubject } from "@engenho/conformance";
import { type Capabilities, createBackend, type StoreBackend } from "@engenho/sdk";
import { memoryDriver } from "./systems.ts";

function copyOf(capabilities: Capabilities): Capabilities {
  const { verbs, formats, preconditions, ...others } = structuredClone(capabilities);
  return {
    preconditions: preconditions.toReversed(),
    formats: formats.toReversed(),
    verbs: verbs.toReversed(),
    ...others,
  };
}

async function openStore(): Promise<StoreBackend> {
  const began = new Date();
  const driver = {
    ...memoryDriver(),
    diagnostics: () => ({ began, bytes: 2n ** 70n, peers: new Map([["none", undefined]]) }),
  };
  const inner = await createBackend(driver, { name: "C++ (v1) [$&] %s \\d {0}" });
  return new Proxy(inner, {
    get(_, member) {
      const value: unknown = Reflect.get(inner, member, inner);
      if (member === "capabilities") return copyOf(inner.capabilities);
      return typeof value === "function" ? value.bind(inner) : value;
    },
    set: () => false,
    defineProperty: () => false,
    deleteProperty: () => false,
  });
}

export default defineSubject({ name: "nothing but getters", open: openStore });
