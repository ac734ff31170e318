/** Addresses and logins of SQL plugins. The tests on real servers are in examples/mysql. */

import { resolve } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { parameter, type StoreLocation } from "../../src/plugin/index.ts";
import { readAddress } from "../../src/sql/address.ts";
import { Connection } from "../../src/sql/connection.ts";
import { createSqlPlugin, type SqlSystem } from "../../src/sql/index.ts";

const system: SqlSystem = {
  scheme: "db",
  port: 7,
  passwordVariable: "DB_PASSWORD",
  parameters: { compress: parameter.boolean },
  supportsTls: true,
  connect: () => Promise.reject(new Error("refused")),
  session: [],
  isPrimary: "TRUE",
  bytesType: "BLOB",
  errors: { missing: [], conflict: [], denied: [] },
};
const context = { base: resolve("/base"), environment: { DB_PASSWORD: "from the environment" } };
const options = { create: true, defaultNamespace: "default" };

function parse(address: string, changes: object = {}): StoreLocation {
  return createSqlPlugin({ ...system, ...changes }).parse(address, context);
}

test("the login is decoded, and has only the author's parameters", async () => {
  const connect = vi.fn<SqlSystem["connect"]>().mockRejectedValue(new Error("refused"));
  const location = parse("db://a%40b@[::1]/my%20db?compress&store=x&socket=s", { connect });
  await expect(location.open(options)).rejects.toMatchObject({ code: "unavailable" });
  expect(connect).toHaveBeenCalledWith(
    expect.objectContaining({
      host: "::1",
      port: 7,
      socketPath: resolve("/base/s"),
      user: "a@b",
      password: "from the environment",
      database: "my db",
      parameters: { compress: true },
    }),
  );
});

test("a plugin keeps its own parameter tlsServerName", async () => {
  const connect = vi.fn<SqlSystem["connect"]>().mockRejectedValue(new Error("refused"));
  const parameters = { tlsServerName: parameter.text };
  const location = parse("db://a@host/d?tls&tlsServerName=mine", { connect, parameters });
  await expect(location.open(options)).rejects.toMatchObject({ code: "unavailable" });
  expect(connect.mock.lastCall).toMatchObject([
    { tls: { host: "host" }, parameters: { tlsServerName: "mine" } },
  ]);
});

test("with TLS, the client is told to verify the certificate for the server's name", async () => {
  const connect = vi.fn<SqlSystem["connect"]>().mockRejectedValue(new Error("refused"));
  const location = parse("db://a@host/d?tls&tlsServerName=primary", { connect });
  await expect(location.open(options)).rejects.toMatchObject({ code: "unavailable" });
  expect(connect.mock.lastCall?.[0].tls).toEqual({ host: "primary", rejectUnauthorized: true });
});

test("all addresses of a store have one key, without secrets", () => {
  expect(parse("db://a:secret@HOST:7/d?store=default&tls").key).toBe(parse("db://b@host/d").key);
  expect(parse("db://a@host/d?store=Default").key).not.toBe(parse("db://a@host/d").key);
});

test.for([
  "db:demo",
  "db://host/d",
  "db://a:secret@host",
  "db://a:secret@host/d/store",
  "db://a:secret@host/d#x",
  "db://a:secret%@host/d",
  "db://a:secret@one,two/d",
  "db://a:secret@host/d?sslmode=require",
  "db://a:secret@host/d?ca=ca.pem",
  "db://a:secret@host/d?tlsServerName=db",
  "db://a:secret@host/d?tls&cert=me.pem",
  `db://a:secret@host/d?store=${"x".repeat(254)}`,
])("%s is refused", (address) => {
  const error = { code: "invalid_reference", message: expect.not.stringContaining("secret") };
  expect(() => parse(address)).toThrow(expect.objectContaining(error));
});

test("TLS is refused before the login if the plugin has none, or a file is no PEM", async () => {
  const invalid = expect.objectContaining({ code: "invalid_reference" });
  expect(() => parse("db://a@host/d?tls", { supportsTls: undefined })).toThrow(invalid);
  for (const file of ["missing.pem", import.meta.dirname, import.meta.filename]) {
    const location = parse(`db://a@host/d?tls&ca=${encodeURIComponent(file)}`);
    await expect(location.open(options)).rejects.toEqual(invalid);
  }
});

test.for([
  { isPrimary: undefined },
  { session: "SET x = 1" },
  { errors: { missing: [], conflict: [] } },
  { errors: { ...system.errors, not_found: [] } },
  { parameters: { tls: parameter.text } },
])("a system with %o is refused", (changes) => {
  expect(() => parse("db://a@host/d", changes)).toThrow(/^system\./);
});

test("a login that finishes after its time limit is closed", async () => {
  const login = Promise.withResolvers<object>();
  const location = parse("db://a@host/d?timeout=1ms", { connect: () => login.promise });
  await expect(location.open(options)).rejects.toMatchObject({ code: "unavailable" });
  const close = vi.fn<() => void>();
  login.resolve({ close });
  await expect.poll(() => close).toHaveBeenCalledOnce();
});

test("the pause between failed logins grows to a second", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const connection = new Connection(system, readAddress(system, "db://a@host/d", context));
  const start = performance.now();
  const failures = Array.from({ length: 9 }, () =>
    connection.run(async () => -1).catch(() => performance.now() - start),
  );
  await vi.advanceTimersByTimeAsync(4_000);
  expect(await Promise.all(failures)).toEqual([0, 25, 75, 175, 375, 775, 1_575, 2_575, 3_575]);
});
