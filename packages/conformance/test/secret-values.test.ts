/** No report or output has a secret from the environment or from `--exec`. */

import { globSync, mkdtempDisposableSync, readFileSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { redactCommand } from "../src/subject/program/command-secrets.ts";
import { programSubject } from "../src/subject/program/program-subject.ts";
import { runCommand } from "./support/run-command.ts";
import { runVitest } from "./support/run-vitest.ts";

const password = "xq7Zk&<tail> 9";
/** What is left of the password if it is cut short or escaped. */
const telltale = /xq7Z|tail(?:>|&gt;) 9/;
const subject = "./test/fixtures/quotes-variable.ts";
const program = `${process.execPath} ./test/fixtures/quoting-program.ts`;
const refusal = "login with *** was refused in /srv/project";

function variables(place: string): Record<string, string> {
  return { MYDB_PASSWORD: password, PWD: "/srv/project", QUOTES_IN: place };
}

/** Runs the command, and fails if its output, its reports or its cache have the password. */
async function runMasked(args: readonly string[], environment: Record<string, string>) {
  using folder = mkdtempDisposableSync(join(tmpdir(), "secret-values-"));
  const { status, stdout, stderr } = await runCommand([...args, "--report", folder.path], {
    ...environment,
    XDG_CACHE_HOME: folder.path,
  });
  const paths = globSync(`${folder.path}/**/*`).filter((path) => statSync(path).isFile());
  const files = new Map(paths.map((path) => [path, readFileSync(path, "utf8")]));
  for (const [where, text] of [...files, ["stdout", stdout], ["stderr", stderr]])
    expect(telltale.exec(text ?? "")?.[0], where).toBeUndefined();
  const withEnding = (ending: string): string =>
    [...files].flatMap(([path, text]) => (path.endsWith(ending) ? [text] : [])).join();
  return { status, output: stdout + stderr, withEnding };
}

test("each report keeps the rest of an error that quotes a variable", async () => {
  const args = [subject, "--filter", "CORE-036", "--verbose"];
  const { status, output, withEnding } = await runMasked(args, variables("apply"));
  expect(status).toBe(1);
  for (const text of [output, ...[".html", ".json", ".xml"].map(withEnding)])
    expect(text).toContain(refusal);
  expect(withEnding(".md")).toContain("was refused");
});

test("the cause of a failed open is masked", async () => {
  const { output } = await runMasked([subject, "--verbose"], variables("open"));
  expect(output).toContain(refusal);
});

test("what the subject prints is masked, also in a worker", async () => {
  const args = [subject, "--filter", "/CORE-03[67]/", "--workers", "2"];
  const { status, output } = await runMasked(args, variables("output"));
  expect(status).toBe(0);
  expect(output).toContain(`command: ${refusal}`);
  expect(output).toContain(`worker: ${refusal}`);
});

test("interop masks a variable", async () => {
  const { output } = await runMasked(["interop", subject], variables("apply"));
  expect(output).toContain("login with *** was refused");
});

test("a variable is masked within the address", async () => {
  const environment = { STORE_TOKEN: "xq7Zk-token" };
  using folder = mkdtempDisposableSync(join(tmpdir(), "secret-values-"));
  const args = [`dir:${folder.path}/xq7Zk-token`, "--filter", "CORE-036"];
  expect((await runMasked(args, environment)).status).toBe(0);
});

test.for(["apply", "open"])("vitest shows no secret of a failed %s", async (place) => {
  const { output, results } = await runVitest(["quoting"], variables(place));
  expect(output).toContain(refusal);
  expect(output + JSON.stringify(results)).not.toMatch(telltale);
});

test.for([
  ["nowhere", 0, "--password ***"],
  ["error", 1, "login with *** was refused"],
  ["stdout", 1, "login with ***"],
  ["stderr", 1, "login with ***"],
] as const)("a flag of --exec that the program quotes in: %s", async ([place, status, shown]) => {
  const args = ["--exec", `${program} --password '${password}'`, "--filter", "CORE-036"];
  const run = await runMasked(args, { QUOTES_IN: place, ENGENHO_DRIVER_LOG: "1" });
  expect(run.status).toBe(status);
  expect(run.withEnding(".json")).toContain(shown);
});

test.for([
  "--dsn app:xq7Zk-word@unix(/run/db)/shop",
  "--header 'Authorization: Bearer xq7Zk-word'",
])("the secret inside %s is masked", async (flag) => {
  const args = ["--exec", `${program} ${flag}`, "--filter", "CORE-036"];
  expect((await runMasked(args, { QUOTES_IN: "error" })).output).toContain("was refused");
});

test("the name of a program has none of its flags", async () => {
  const { name } = await programSubject({ exec: "python3 store/driver.py -p hunter2" });
  expect(name).toBe("driver program python3 driver.py");
});

test.each([
  ["driver --password x --port 1", "driver --password *** --port 1"],
  ["driver --api-key='a b' 'c d'", "driver --api-key=*** 'c d'"],
  ["driver -token a/b", "driver -token ***"],
  ["env DB_PASSWORD=x driver", "env DB_PASSWORD=*** driver"],
  ['sh -c "driver --secret x | tee log"', "sh -c 'driver --secret *** | tee log'"],
  ["driver --dsn 'app:dsn-word@tcp(db:3306)/shop'", "driver --dsn ***@tcp(db:3306)/shop"],
  ["driver db://app:x@host", "driver db://***@host"],
])("the command %s is shown as %s", (command, shown) => {
  expect(redactCommand(command)).toBe(shown);
});

test.each([
  'driver   "a b" --port 1',
  "driver --no-password store.db",
  "driver --ask-password --verbose",
  "driver --password-file secrets.txt",
  "driver --tls-key ./client.pem",
])("the command %s stays as it was typed", (command) => {
  expect(redactCommand(command)).toBe(command);
});
