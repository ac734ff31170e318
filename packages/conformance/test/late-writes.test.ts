/** A server may finish a killed process's write after the store has been reopened and read. */

import { type Capabilities, createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { assert, expect, test } from "vitest";
import { requirements } from "../src/index.ts";
import type { Context } from "../src/stores/context.ts";
import type { Script } from "../src/stores/kill/script.ts";
import { fakeSubject, runOne } from "./support/fake-backend.ts";

/**
 * Runs DUR-001 with scripted kills. Each client gets two writes acknowledged in the first round,
 * and `later` in the others. Its third write of the first round arrives at the end of the second.
 */
async function failureOf(sharing: Capabilities["sharing"], later: number) {
  const requirement = requirements.find(({ id }) => id === "DUR-001");
  assert(requirement);
  const subject = fakeSubject({ open: () => createInMemoryBackend() });
  const report = await runOne(async ({ backend: inner, seed }) => {
    const backend = wrapBackend(inner, { capabilities: { ...inner.capabilities, sharing } });
    const rounds: Script["clients"][] = [];
    const killed = async ({ clients }: Script) => {
      rounds.push(clients);
      const count = rounds.length === 1 ? 2 : later;
      const calls = clients.flatMap((own) => own.slice(0, count));
      if (rounds.length === 2) calls.push(...(rounds[0] ?? []).flatMap((own) => own.slice(2, 3)));
      for (const call of calls) {
        assert(call.verb === "apply");
        await backend.apply(call.format, call.body);
      }
      return { acknowledged: clients.map(() => count), open: async () => store };
    };
    const store = { backend, killed, seed, full: true } as unknown as Context;
    await requirement.check(store);
  }, subject);
  return report.message;
}

const lateWriteFound = /after kill 2.*got w0-even=r0n2/;

test("a shared store may show it, until the resource is written again", async () => {
  expect(await failureOf("shared", 0)).toBeUndefined();
});

test("it must not replace a later write that was acknowledged", async () => {
  expect(await failureOf("shared", 1)).toMatch(lateWriteFound);
});

test("an exclusive store must not show it", async () => {
  expect(await failureOf("exclusive", 0)).toMatch(lateWriteFound);
});
