/** Addresses and variables. Nothing here connects. */

import { plugin } from "@engenho/backend-postgres";
import { expect, test } from "vitest";
import { readAddress } from "../src/client/address.ts";

test.each([
  [
    "postgres://a%40b:p%2Fw:d@db:6432/shop%20one",
    {},
    { user: "a@b", password: "p/w:d", database: "shop one", store: "default" },
  ],
  [
    "postgresql://me@one,[::1]:2",
    {},
    {
      hosts: [
        { host: "one", port: 5432 },
        { host: "::1", port: 2 },
      ],
      database: "me",
    },
  ],
  ["postgres://%2Fsockets/db", { PGPORT: "7" }, { hosts: [{ host: "/sockets", port: 7 }] }],
  [
    "postgres://",
    { PGHOST: "a,b", PGPORT: "7", PGUSER: "u", PGDATABASE: "d" },
    {
      hosts: [
        { host: "a", port: 7 },
        { host: "b", port: 7 },
      ],
      user: "u",
      database: "d",
    },
  ],
  [
    "postgres://url@db?user=query&sslmode=require",
    { PGUSER: "variable", PGSSLMODE: "unused" },
    { user: "query", sslmode: "require" },
  ],
  ["postgres://db", { PGSSLMODE: "verify-full" }, { sslmode: "verify-full" }],
  ["postgres://db?sslrootcert=system", {}, { sslmode: "verify-full" }],
  ["postgres://db?sslrootcert=ca", {}, { sslmode: "verify-ca" }],
  ["postgres://db?sslcrl=list", {}, { sslmode: "require" }],
  ["postgres://db?sslkey=key", {}, { sslmode: "require" }],
  ["postgres://db?sslpassword=word", {}, { sslmode: "require" }],
  ["postgres://db?channel_binding=require", {}, { sslmode: "require" }],
  ["postgres://db?channel_binding=prefer", {}, { sslmode: "prefer" }],
  ["postgres://db?sslrootcert=ca", { PGSSLMODE: "disable" }, { sslmode: "disable" }],
  ["postgres://db?sslrootcert=ca", { PGHOST: "db", PGSSLMODE: "disable" }, { sslmode: "disable" }],
  ["postgres://?sslrootcert=ca", { PGHOST: "db", PGSSLMODE: "disable" }, { sslmode: "disable" }],
  ["postgres://db", { PGHOST: "other", PGSSLMODE: "disable" }, { sslmode: "disable" }],
  ["postgres://db?sslkey=key", { PGHOST: "other", PGSSLMODE: "allow" }, { sslmode: "require" }],
  [
    "postgres://db?sslkey=key",
    { PGHOST: "other", PGSSLMODE: "verify-ca" },
    { sslmode: "verify-ca" },
  ],
  ["postgres://db?sslkey=key&sslmode=allow", { PGHOST: "other" }, { sslmode: "allow" }],
  [
    "postgres://db?sslrootcert=system",
    { PGHOST: "other", PGSSLMODE: "prefer" },
    { sslmode: "verify-full" },
  ],
  ["postgres://DB", { PGHOST: "other,db", PGSSLCERT: "me" }, { sslmode: "require" }],
  ["postgres://db:7", { PGHOST: "db", PGSSLCERT: "me" }, { sslmode: "prefer" }],
  ["postgres://?port=7", { PGHOST: "db", PGSSLROOTCERT: "ca" }, { sslmode: "verify-ca" }],
])("%s with %j", (address, environment, settings) => {
  expect(readAddress(address, { base: ".", environment })).toMatchObject(settings);
});

test.each([
  ["postgres://u:hunter2@db?service=shop", {}, "service"],
  ["postgres://db?target_session_attrs=standby", {}, "target_session_attrs"],
  ["postgres://db", { PGSERVICE: "shop" }, "PGSERVICE"],
  ["postgres://db", { PGGSSENCMODE: "require" }, "PGGSSENCMODE"],
  ["postgres://db", { PGREQUIRESSL: "1" }, "PGREQUIRESSL"],
  ["postgres://db?sslrootcert=system&sslmode=require", {}, "verify-full"],
  ["postgres://db/shop/store", {}, "?store=NAME"],
  ["postgres://u:hunter2/x@db", {}, "%2F"],
  ["postgres://u:hunter2%@db", {}, "%25"],
  ["postgres://u%00options@db", {}, "%00"],
  ["postgres://db:70000", {}, "port"],
  [`postgres://db?schema=${"é".repeat(32)}`, {}, "63 bytes"],
])("%s with %j is refused, naming %s", (address, environment, named) => {
  const parse = () => plugin.parse(address, { base: ".", environment });
  expect(parse).toThrow(named);
  expect(parse).not.toThrow("hunter2");
});

test("the key identifies the store, regardless of the user", () => {
  const keyOf = (address: string) => plugin.parse(address, { base: ".", environment: {} }).key;
  const key = keyOf("postgres://me:hunter2@a,b/db");
  expect(keyOf("postgresql://you@b:5432,a/db?store=default&sslmode=require")).toBe(key);
  expect(keyOf("postgres://me@a,b/db?store=other")).not.toBe(key);
  expect(keyOf("postgres://me@a,b/db?schema=other")).not.toBe(key);
});
