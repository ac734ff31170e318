/** No output has an address's password, a control character or the whole of a huge error. */

import { inspect } from "node:util";
import {
  type BackendPlugin,
  createBackend,
  createInMemoryBackend,
  wrapBackend,
  redactAddress,
} from "@engenho/sdk";
import * as fc from "fast-check";
import { afterEach, expect, test } from "vitest";
import { protectAddress } from "@engenho/sdk/internal";
import { applyNamed } from "../src/checks/fixtures/apply-manifests.ts";
import { assertResolves, show } from "../src/checks/assertions.ts";
import { createPaint } from "../src/cli/paint.ts";
import { createProgress } from "../src/cli/progress.ts";
import { summaryLines } from "../src/cli/summary.ts";
import { pluginSubject, type Report, runSuite, type Subject } from "../src/index.ts";
import { renderReport } from "../src/report/formats.ts";
import { reportFormats } from "../src/report/report-files.ts";
import { safeName, safeText } from "../src/subject/safe-text.ts";
import { shownAddress } from "../src/subject/shown-address.ts";
import { failure } from "../src/vitest/failure.ts";
import { requirement } from "./support/fake-backend.ts";
import { sampleReport } from "./support/sample-report.ts";

const seed = Number(process.env["SEED"] ?? 1);

const forgetAddresses = () =>
  Reflect.get(globalThis, Symbol.for("engenho.conformance.addresses")).clear();

// Other test files share this process.
afterEach(forgetAddresses);

const checks = [
  requirement("T-1", async ({ backend }) => void (await applyNamed(backend, "a"))),
  requirement(
    "T-2",
    async ({ backend }) => void (await assertResolves(applyNamed(backend, "a"), "it")),
  ),
];

const layers = {
  driver: (thrown: unknown) =>
    createBackend(
      {
        load: async () => ({ entries: [] }),
        put: () => Promise.reject(thrown),
        remove: async () => {},
        close: async () => {},
      },
      { name: "mine" },
    ),
  wrapper: async (thrown: unknown) =>
    wrapBackend(await createInMemoryBackend(), { apply: () => Promise.reject(thrown) }),
};

function throwing(error: unknown, layer: keyof typeof layers, address = "mine://host/db") {
  const plugin: BackendPlugin = {
    version: 1,
    parse: (key) => ({ key: new URL(key).href, open: () => layers[layer](error) }),
    testing: { scratch: (base, name) => `${base}/${name}`, destroy: async () => {} },
  };
  return pluginSubject(plugin, address);
}

function filesOf(report: Report): Record<string, string> {
  return Object.assign({}, ...reportFormats.map((format) => renderReport(report, format)));
}

/** The files, the terminal with and without --verbose, and vitest's errors. */
async function outputsOf(subject: Subject): Promise<Record<string, string>> {
  const paint = createPaint(false);
  const lines: string[] = [];
  const terminal = { paint, isLive: false, line: (text: string) => lines.push(text), status() {} };
  const displays = [createProgress(terminal, true), createProgress(terminal, false)];
  let vitest = "";
  const report = await runSuite([subject], checks, {
    repeatFailures: false,
    observe(event) {
      for (const display of displays) display.observe(event);
      if (event.type !== "requirement-end") return;
      const error = failure(event.outcome.report, event.outcome.details, subject, {});
      vitest += error.message + String(error.cause);
    },
  });
  expect(report.result).toBe("failed");
  lines.push(...summaryLines(report, { paint, reportPath: undefined }));
  return { ...filesOf(report), terminal: lines.join("\n"), vitest };
}

/** Both ends are recognizable in any encoding, and also if the rest is cut off. */
const passwords = fc.string({ maxLength: 6 }).map((middle) => `zqzq7${middle}7qzqz`);
const anyPart = /\bzqz|zqzq|qzqz|zqz\b|zq…|…qz/;

test("an address's password is in no output", async () => {
  const quotes = fc.constantFrom<((address: string, password: string) => string)[]>(
    (address) => `request to ${address}/scratch failed`,
    (_, password) => `password ${password} was refused`,
    (_, password) => `\u001b[31m${password}\u001b[0m`,
    (_, password) => JSON.stringify({ login: `app\n${password}` }),
    (_, password) => inspect({ password }),
  );
  const errors = fc.constantFrom<((text: string) => unknown)[]>(
    (text) => new Error(text),
    (text) => new Error("it failed", { cause: new Error(text) }),
    (text) => new Error(`it failed:\n${text}`),
  );
  const forms = fc.constantFrom("mine://app:$@host/db", "mine://host/db?password=$&tls=on");
  // Each cut of a long message then goes through one of the repetitions.
  const repeats = fc.constantFrom(1, 20, 400, 5_000);
  const layer = fc.constantFrom("driver", "wrapper");
  await fc.assert(
    fc.property(
      fc.record({ password: passwords, form: forms, quote: quotes, error: errors, repeats, layer }),
      async (given) => {
        forgetAddresses();
        const address = given.form.replace("$", () => encodeURIComponent(given.password));
        const text = `${given.quote(address, given.password)} `.repeat(given.repeats);
        const outputs = await outputsOf(await throwing(given.error(text), given.layer, address));
        expect(outputs["terminal"]).toContain("***");
        for (const [name, output] of Object.entries(outputs))
          expect(anyPart.test(output), name).toBe(false);
      },
    ),
    { seed, numRuns: 30, endOnFailure: true },
  );
});

test("the error of a run that cannot start has no password, even in its cause", async () => {
  const subject = await throwing(undefined, "driver", "mine://app:opensesame7@host/db");
  const open = () => Promise.reject(new Error("opensesame7 was refused"));
  const printed = await runSuite([{ ...subject, open }], checks).catch(inspect);
  expect(printed).toContain("*** was refused");
  expect(printed).not.toContain("sesame");
});

test("the error of an address that cannot be parsed has no password", async () => {
  const address = "mine://app:opensesame7@host:port/db";
  const printed = await throwing(undefined, "driver", address).catch(inspect);
  expect(printed).toContain("Invalid URL");
  expect(printed).not.toContain("sesame");
});

test("a connection string's secret is in no name, command or message", async () => {
  const forms = fc.record({
    before: fc.constantFrom("mine:", "jdbc:mine:", "mine:host=h;", "mine:host=h ", "mine://h?"),
    name: fc.constantFrom("password", "passwd", "pwd", "pass", "apiKey", "AccountKey", "token"),
    quotes: fc.constantFrom("", "''", '""', "{}"),
    after: fc.constantFrom("", ";port=1", " port=1", "&port=1", ";readonly", ";sslkey=k.pem"),
  });
  // Protected addresses add up, so each case needs a secret of its own.
  let cases = 0;
  await fc.assert(
    fc.property(forms, ({ before, name, quotes, after }) => {
      const secret = `Opener${cases++}x`;
      const address = `${before}${name}=${quotes.charAt(0)}${secret}${quotes.charAt(1)}${after}`;
      protectAddress(address);
      const message = safeText(`${secret} is wrong for ${address}`);
      const names = [address, redactAddress(address)].map((each) => safeName(each));
      expect([...names, shownAddress(address), message].join()).not.toContain(secret);
    }),
    { seed },
  );
});

test("a subject that is named after its address shows no password", async () => {
  const name = "mine://app:opensesame7@host/db";
  const outputs = await outputsOf({ ...(await throwing(new Error("no"), "driver", name)), name });
  expect(outputs["terminal"]).toContain("mine://***@host/db");
  for (const [file, output] of Object.entries(outputs))
    expect(output, file).not.toContain("sesame");
});

test("a long value is masked before an assertion cuts it", () => {
  protectAddress("mine://app:opensesame7@host");
  expect(show("opensesame7 ".repeat(100))).not.toContain("open");
});

test("no cut leaves a part of a password", async () => {
  await fc.assert(
    fc.property(passwords, fc.nat(40), fc.nat(5_000), (password, shift, repeats) => {
      forgetAddresses();
      protectAddress(`mine://app:${encodeURIComponent(password)}@host`);
      expect(safeText(" ".repeat(shift) + `${password} `.repeat(repeats))).not.toMatch(anyPart);
    }),
    { seed, numRuns: 40 },
  );
});

test.for([
  ["at redis://:p@ss@host/0, twice", "at redis://***@host/0, twice"],
  ["https://host/?db=1&access_token=abc&x=2", "https://host/?db=1&access_token=***&x=2"],
  ["file:///app/node_modules/@engenho/sdk", "file:///app/node_modules/@engenho/sdk"],
  ["http://host:8080/users/a@b", "http://host:8080/users/a@b"],
] as const)("of an address that the suite was not given, %s shows as %s", ([text, shown]) => {
  expect(safeText(text)).toBe(shown);
});

test.for(["mine", "failed", "core"])("the password %s changes no name or result", async (word) => {
  const subject = await throwing(new Error("no"), "driver", `mine://app:${word}@host/db`);
  expect((await runSuite([subject], checks.slice(0, 1))).subjects).toMatchObject([
    { name: "mine", backend: "mine", requirements: [{ status: "failed", profile: "core" }] },
  ]);
});

test("control characters are escaped", async () => {
  const subject = await throwing(new Error("bad key a\0\u0001\u0007\rb"), "driver");
  const outputs = await outputsOf({ ...subject, name: "mi\u0002ne" });
  expect(outputs["terminal"]).toContain(String.raw`a\u{0}\u{1}\u{7}\rb`);
  for (const output of Object.values(outputs)) expect(output).not.toMatch(/(?!\n)\p{Control}/u);
});

test.for([
  ["driver", "0"],
  ["wrapper", " "],
  ["driver", "aGk/dGhlcmU+"],
  ["driver", 'a row of "values" (1, 2)\n'],
  ["wrapper", "3f a0 "],
] as const)("an error of 30 MB from a %s leaves every output small", async ([layer, unit]) => {
  const error = new Error(`too large: ${unit.repeat(30e6 / unit.length)}.`);
  const outputs = await outputsOf(await throwing(error, layer));
  expect(outputs["conformance.xml"]).toContain("too large");
  for (const [name, text] of Object.entries(outputs))
    expect(text.length, name).toBeLessThan(150_000);
});

test("the files stay under 1 MiB if every requirement fails with a long error of its own", () => {
  const report = sampleReport(["mine"], undefined, () => "failed");
  const long = '<"|é">'.repeat(660);
  const subjects = report.subjects.map((subject) => ({
    ...subject,
    errors: Array.from({ length: 500 }, () => long),
    requirements: subject.requirements.map((each) => ({
      ...each,
      message: long,
      origin: each.id,
      explanation: { summary: long, lines: ["#1 the first call"], cause: each.id },
      calls: Array.from({ length: 10 }, () => ({ step: 0, text: long.slice(0, 400) })),
    })),
  }));
  const files = filesOf({ ...report, subjects });
  for (const [name, text] of Object.entries(files)) {
    expect(Buffer.byteLength(text), name).toBeLessThan(2 ** 20);
    expect(text.includes("#1 the first call"), name).toBe(name.startsWith("conformance"));
  }
  const json = JSON.parse(files["conformance.json"] ?? "") as Report;
  expect(json.subjects[0]?.requirements).toHaveLength(report.requirements.length);
});
