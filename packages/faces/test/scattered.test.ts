/**
 * Runs the conformance suite on two in-memory mixes: one spread over three parts, and one with a
 * part that accepts only jobs.
 */

import { defineSubject, requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { mix } from "../src/index.ts";
import { scatterInMemory } from "./scattered.ts";
import { memory, scheduler } from "./support.ts";

const seed = Number(process.env["SEED"]);
const full = process.env["SOAK"] === "true";

conformance(defineSubject({ name: "scattered in memory", open: () => scatterInMemory(3) }), {
  strict: true,
  seed,
  full,
  thoroughSeconds: full ? undefined : 1,
});

// This mix differs only in which resources it accepts, so the core profile is enough.
conformance(
  defineSubject({
    name: "a scheduler and memory",
    open: async () =>
      mix({
        routes: [{ kinds: ["Job"], backend: await scheduler() }],
        otherwise: await memory("rest"),
      }),
  }),
  {
    strict: true,
    seed,
    full,
    thoroughSeconds: full ? undefined : 1,
    requirements: requirements.filter(({ profile }) => profile === "core"),
  },
);
