/** The command says what it is, and how to use it. */

import { expect, test } from "vitest";
import manifest from "../package.json" with { type: "json" };
import { engenho } from "./support.ts";

test.for([["--version"], ["version"]])("%s prints the version", async (args) => {
  const { status, stdout } = await engenho(...args);
  expect([status, stdout.trim()]).toEqual([0, manifest.version]);
});

test("doctor shows the versions of Node and of the packages", async () => {
  const { stdout } = await engenho("doctor");
  expect(stdout).toContain(`Node ${process.versions.node}`);
  expect(stdout).toContain(`engenho ${manifest.version}: backend-fs, `);
});

test("help COMMAND is COMMAND --help", async () => {
  expect(await engenho("help", "restore")).toEqual(await engenho("restore", "--help"));
  expect((await engenho("help", "nothing")).status).toBe(2);
});

test.for(["serve", "get"])("the help of %s has examples", async (name) => {
  expect((await engenho(name, "--help")).stdout).toContain(`Examples:\n\n  engenho ${name} `);
});
