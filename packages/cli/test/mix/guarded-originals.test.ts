/** A copy of a part takes its place only if that loses no write, and stops no other mix. */

import { postgres, serverForTests, startPostgres } from "@engenho/testbed";
import { assert, expect, onTestFinished, test } from "vitest";
import { engenho } from "../support.ts";
import { both, secret, siteWith } from "./site.ts";

const server = await serverForTests(postgres);
const succeeded = { status: 0 };

function secretsIn(store: string, otherwise = "./rest"): object {
  return { routes: [{ kinds: ["Secret"], store }], otherwise };
}

async function startDatabase() {
  assert(server);
  const database = await startPostgres(server, { hostRules: ["host all all all scram-sha-256"] });
  onTestFinished(() => database.close());
  await database.sql("ALTER ROLE postgres PASSWORD 'Hunter22'");
  const at = (store: string, host = "127.0.0.1"): string =>
    `postgres://postgres:Hunter22@${host}:${database.port}/postgres?store=${store}`;
  return { database, at };
}

test.skipIf(!server)("a copy is refused while its original denies the login", async () => {
  const [{ at }, next] = [await startDatabase(), await startDatabase()];
  const site = await siteWith(secretsIn(at("original")));
  await engenho("copy", at("original"), next.at("stale"));
  await site.apply(secret("newer"));

  await site.route(secretsIn(next.at("stale")));
  const refusal = await site.refusal();
  expect(refusal).toContain("cannot be compared without its login");
  await site.route(secretsIn(at("original")));
  expect(await site.shown()).toContain("secret/newer");

  await site.route(secretsIn(next.at("stale")));
  const [, part = ""] = /engenho forget \S+ '(.*?)'/.exec(refusal) ?? [];
  expect(await engenho("forget", site.file, part)).toMatchObject(succeeded);
  expect(await site.apply(secret("login"))).toMatchObject({ status: 0, stderr: "" });
  expect(await site.shown()).toBe(both);
});

test.skipIf(!server)("a password in a query parameter protects the original too", async () => {
  const [{ at }, next] = [await startDatabase(), await startDatabase()];
  const original = `${at("original").replace(":Hunter22", "")}&password=Hunter22`;
  const site = await siteWith(secretsIn(original));
  await engenho("copy", original, next.at("copy"));
  await site.route(secretsIn(next.at("copy")));
  expect(await site.refusal()).toContain("cannot be compared without its login");
});

test.skipIf(!server)("a part with a password follows its server to a new address", async () => {
  const [old, next] = [await startDatabase(), await startDatabase()];
  const site = await siteWith(secretsIn(old.at("secrets")));
  await engenho("copy", old.at("secrets"), next.at("secrets"));
  await old.database.close();
  await site.route(secretsIn(next.at("secrets")));
  expect(await site.apply(secret("login"))).toMatchObject(succeeded);
});

test.skipIf(!server)("two names of one server need a single forget", async () => {
  const [{ at }, other] = [await startDatabase(), await startDatabase()];
  const one = await siteWith(secretsIn(at("secrets"), other.at("rest")));
  const two = await siteWith(secretsIn(at("secrets", "localhost"), other.at("rest")), "");
  const [, part = ""] = /engenho forget \S+ '(.*?)'/.exec(await two.refusal()) ?? [];
  expect(await engenho("forget", two.file, part)).toMatchObject(succeeded);
  for (const site of [one, two, one])
    expect(await site.apply(secret("login"))).toMatchObject(succeeded);
});

test.skipIf(!server)("a rehearsal that reuses an address leaves production alone", async () => {
  const { at } = await startDatabase();
  const production = await siteWith(secretsIn(at("secrets"), at("rest")));
  await engenho("snapshot", production.file, production.path("saved"));
  await engenho("copy", at("secrets"), at("rehearsal"));
  const rehearsal = await siteWith(secretsIn(at("rehearsal"), at("rest")), "");
  const restore = ["restore", rehearsal.file, production.path("saved"), "--replace"];
  expect(await rehearsal.refusal()).toContain("give every part a new address");
  expect(await production.apply(secret("newer"))).toMatchObject(succeeded);
  expect(await rehearsal.refusal(...restore)).toContain("give every part a new address");
  expect(await production.shown()).toContain("secret/newer");

  await engenho("copy", at("secrets"), at("rehearsal"), "--replace");
  await production.route(secretsIn(at("rehearsal"), at("rest")));
  expect(await production.apply(secret("login"))).toMatchObject({ status: 0, stderr: "" });
});
