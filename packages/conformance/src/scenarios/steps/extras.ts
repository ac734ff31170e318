/** Steps about what a backend may offer beside the verbs: kinds, selectors, pages and positions. */

import { referenceKey, type ResourceRef } from "@engenho/sdk";
import { assert, assertEqual } from "../../checkers/assertions.ts";
import { recordWatch } from "../../checkers/watch-recorder.ts";
import type { Act } from "./act.ts";
import { kill, restart } from "./openings.ts";

export const askKinds: Act = async (life) => {
  if (life.backend.kinds === undefined) return;
  life.say("ask for the kinds");
  const due = [...new Set(life.model.refs().map(({ kind }) => kind))].sort();
  assertEqual(await life.answer("kinds", life.backend.kinds()), due, "kinds");
};

export const select: Act = async (life, _, limit) => {
  const { backend, drafts, model } = life;
  const [place] = life.population.places;
  life.say(`list in pages of ${limit}, with label selectors and without`);
  const labelled = drafts.takesText
    ? ["x-1", "x-2", "x-3"].map((name) => ({ ...place, name }))
    : [];
  for (const ref of labelled)
    await life.apply(drafts.document(ref, "yaml", "{}", { chosen: ref.name }));
  const all = model.listed(place.kind).map(({ entry }) => entry.ref);
  const cases = [
    [{}, all],
    [{ labelSelector: "chosen" }, labelled],
    [{ labelSelector: "chosen in (x-2, x-3),chosen!=x-2,!other" }, labelled.slice(2)],
  ] as const;
  for (const [selector, due] of cases)
    for (let from = 0; from <= due.length; from += limit) {
      const options = {
        ...selector,
        limit,
        ...(from > 0 && { after: due[from - 1] as ResourceRef }),
      };
      const what = `list with ${JSON.stringify(options)}`;
      const page = await life.answer(
        what,
        backend.list(place.kind, undefined, drafts.fullest(place.kind), options),
      );
      if (page.more === undefined)
        life.context.skip(
          "it claims selection and lists have no `more`: a wrapper may have inherited the claim",
        );
      assertEqual(
        page.items.map(({ ref }) => referenceKey(ref)),
        due.slice(from, from + limit).map(referenceKey),
        what,
      );
      assertEqual(page.more, from + limit < due.length, `${what}: more`);
    }
};

export const positions: Act = async (life, random) => {
  const ref = life.ref(random);
  const request = [ref.kind, ref.namespace, life.drafts.fullest(ref.kind)] as const;
  let last = -1n;
  const next = (what: string, position: string | undefined, rise: bigint): void => {
    assert(
      position !== undefined && /^\d+$/.test(position),
      `${what} has the position ${position}`,
    );
    assert(BigInt(position) >= last + rise, `${what} has the position ${position}, after ${last}`);
    last = BigInt(position);
  };
  for (const end of [restart, kill, restart]) {
    life.say("create, replace and delete a resource; watch and list it");
    next("the first list of an opening", (await life.backend.list(...request)).position, 0n);
    const watch = life.canWatch ? await recordWatch(life.backend, ...request) : undefined;
    for (const deletes of [0, 0, 1]) {
      await life.write(life.change(random, ref, deletes));
      const { items, position } = await life.backend.list(...request);
      if (deletes === 0) next("a resource that was written", items[0]?.position, 1n);
      if (watch) next("its event", (await watch.nextChange("a watch")).position, BigInt(deletes));
      next("the list after it", position, 0n);
    }
    await watch?.watch.close();
    await end(life, random, 1);
  }
};
