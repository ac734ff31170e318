/** Tests the HTML report in a real browser: from a file, by keyboard, in both themes. */

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import axe from "axe-core";
import * as fc from "fast-check";
import type { Browser, BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { renderHtml } from "../src/report/html/page.ts";
import { runSuite } from "../src/run/run-suite.ts";
import { visible } from "../src/subject/visible.ts";
import type { Report } from "../src/verdict/report.ts";
import { noBrowser, openBrowser } from "./support/chromium.ts";
import { fakeSubject, requirement as requirementWith } from "./support/fake-backend.ts";
import { hostileText, hostileTexts } from "./support/hostile-text.ts";
import { sampleReport } from "./support/sample-report.ts";

const subjects = ["in-memory", "filesystem", "raft", "kubernetes", "nomad", "systemd"];
const report = sampleReport(subjects, 150);

const [first = "", , , , linked = ""] = report.requirements.map(({ id }) => id);

const viewport = { width: 1280, height: 900 };

let browser: Browser;
/** Shared by pages that need no options, because a new context costs more than a test. */
let usual: BrowserContext;
let directory: string;

beforeAll(async () => {
  if (noBrowser !== undefined) return;
  directory = await mkdtemp(join(tmpdir(), "report-page-"));
  browser = await openBrowser();
  usual = await browser.newContext({ viewport });
}, 60_000);

afterAll(async () => {
  if (noBrowser !== undefined) return;
  await browser.close();
  await rm(directory, { recursive: true, force: true });
});

const statuses = ["failed", "skipped", "known-failure", "passed", undefined] as const;

/** A report with every possible result for every subject. */
function eachStatus(requirement: number, subject: number) {
  return statuses[(requirement + subject) % statuses.length];
}

/** Opens a report from a file. Script errors and network requests fail the test. */
async function open(shown: Report = report, options?: BrowserContextOptions): Promise<Page> {
  const file = join(directory, "conformance.html");
  await writeFile(file, renderHtml(shown));
  const context =
    options === undefined ? usual : await browser.newContext({ viewport, ...options });
  const page = await context.newPage();
  const faults: string[] = [];
  const { href } = pathToFileURL(file);
  page.on("request", (request) => {
    if (request.url().split("#")[0] !== href) faults.push(`asks for ${request.url()}`);
  });
  page.on("console", (message) => faults.push(`says ${message.text()}`));
  page.on("pageerror", (error) => faults.push(`throws ${error.message}`));
  page.on("dialog", (dialog) => faults.push(`opens ${dialog.message()}`));
  onTestFinished(async () => {
    await (context === usual ? page : context).close();
    expect(faults).toEqual([]);
  });
  await page.goto(href);
  return page;
}

/** The ids of the visible rows. */
async function rowIds(page: Page): Promise<readonly string[]> {
  const ids = await page
    .locator("tbody tr[id]:visible")
    .evaluateAll((rows) => rows.map(({ id }) => id));
  return ids;
}

function matches(page: Page): Promise<string | null> {
  return page.locator("#matches").textContent();
}

/** The ids of the requirements with this outcome, in report order. */
function withStatus(status: string, subject?: string): readonly string[] {
  const result = report.subjects.filter(({ name }) => subject === undefined || name === subject);
  return report.requirements
    .map(({ id }) => id)
    .filter((id) =>
      result.some(({ requirements }) =>
        requirements.some((each) => each.id === id && each.status === status),
      ),
    );
}

function ofProfile(profile: string): readonly string[] {
  return report.requirements.filter((each) => each.profile === profile).map(({ id }) => id);
}

describe.skipIf(noBrowser !== undefined)(
  `in Chromium${noBrowser === undefined ? "" : `: ${noBrowser}`}`,
  () => {
    test("a link to a requirement leaves its row below the table's header", async () => {
      const page = await open();
      const id = report.requirements[60]?.id;
      await page.goto(`${page.url()}#${id}`);
      const head = await page.locator(".requirements thead th").first().boundingBox();
      const row = await page.locator(`[id="${id}"]`).boundingBox();
      expect(row?.y).toBeGreaterThanOrEqual(Number(head?.y) + Number(head?.height));
    });

    test("skipped MUSTs stand under the verdict, once for each reason", async () => {
      const page = await open(sampleReport(["mine"], 17, () => "skipped"));
      expect(await page.locator("header li:visible").allInnerTexts()).toEqual([
        expect.stringContaining("skipped the subject has no crash()"),
      ]);
      expect(await page.locator("header li a").count()).toBe(17);
    });

    test("on a phone, a timeline keeps its columns and marks the wrong call", async () => {
      const shown = sampleReport(["mine"], 1, () => "failed");
      const wrong = `#3 h1      ├─┤  get        → "0", revision "41b…6a3-399"  ← wrong`;
      const timeline = [`#2 h1  ├─┤      apply "1"  → replaced, revision "41b…6a3-401"`, wrong];
      Object.assign(shown.subjects[0]?.requirements[0] ?? {}, { timeline });
      const page = await open(shown, { viewport: { width: 390, height: 800 } });
      const mark = page.locator("#cause-1 mark");
      expect(await mark.innerText()).toBe(wrong);
      expect((await mark.boundingBox())?.height).toBeLessThan(25);
      expect(await mark.evaluate((each) => getComputedStyle(each).fontFamily)).toContain(
        "monospace",
      );
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      expect((await page.locator("tr .trace").boundingBox())?.width).toBeGreaterThan(240);
    });

    test("shows every requirement of the report under its profile, and each result", async () => {
      const page = await open();
      expect(await rowIds(page)).toEqual(report.requirements.map(({ id }) => id));
      expect(await matches(page)).toBe("150 requirements");
      const wanted = report.requirements.map(({ id }) =>
        report.subjects.map(
          ({ requirements }) =>
            requirements.find((each) => each.id === id)?.status ?? "not-applicable",
        ),
      );
      const shown = await page
        .locator("tbody tr[id]")
        .evaluateAll((rows) =>
          rows.map((row) =>
            [...row.querySelectorAll(":scope > td:nth-child(n + 3)")].map((cell) => cell.className),
          ),
        );
      expect(shown).toEqual(wanted);
    });

    test("search finds what is in ids, sentences and messages, and the count is announced", async () => {
      const page = await open();
      await page.getByRole("searchbox", { name: "Search" }).fill(linked.toLowerCase());
      expect(await rowIds(page)).toEqual([linked]);
      expect(await page.getByRole("status").textContent()).toBe("1 of 150 requirements");
      await page.getByRole("searchbox").fill("utf-16 fixed");
      expect(await rowIds(page)).toEqual(withStatus("known-failure"));
      await page.getByRole("searchbox").fill("no such words");
      expect(await matches(page)).toBe("None of 150 requirements");
      await page.getByRole("button", { name: "Show all" }).click();
      expect(await matches(page)).toBe("150 requirements");
      expect(await page.evaluate(() => document.activeElement?.id)).toBe("search");
    });

    test("status, profile and subject narrow it together", async () => {
      const page = await open();
      await page.getByRole("combobox", { name: "Status" }).selectOption("failed");
      expect(await rowIds(page)).toEqual(withStatus("failed"));
      await page.getByRole("combobox", { name: "Subject" }).selectOption("raft");
      expect(await rowIds(page)).toEqual(withStatus("failed", "raft"));
      const heads = page.locator(".requirements thead th:visible");
      expect(await heads.allTextContents()).toEqual(["Id", "Requirement", "raft"]);
      await page.getByRole("combobox", { name: "Profile" }).selectOption("watch");
      const both = withStatus("failed", "raft").filter((id) => ofProfile("watch").includes(id));
      expect(both).not.toEqual([]);
      expect(await rowIds(page)).toEqual(both);
      expect(await page.locator("tr.group:visible").allTextContents()).toEqual(["watch"]);
    });

    test("a cell of the first table filters the requirements", async () => {
      const page = await open();
      await page
        .getByRole("row", { name: /^nomad/ })
        .getByRole("link")
        .nth(2)
        .press("Enter");
      expect(await page.getByRole("combobox", { name: "Subject" }).inputValue()).toBe("4");
      expect(await page.getByRole("combobox", { name: "Profile" }).inputValue()).toBe("snapshot");
      expect(await rowIds(page)).toEqual(ofProfile("snapshot"));
    });

    test("by keyboard: a requirement opens with its messages and the command that repeats it", async () => {
      const page = await open();
      const [id = ""] = withStatus("failed", "raft");
      await page.keyboard.press("Tab");
      expect(await page.evaluate(() => document.activeElement?.textContent)).toBe(
        "Skip to the requirements",
      );
      await page.keyboard.press("Enter");
      await page.keyboard.press("Tab");
      expect(await page.evaluate(() => document.activeElement?.id)).toBe("search");
      await page.keyboard.type(id);
      const row = page.locator(`[id="${id}"]`);
      for (let step = 0; step < 12; step++) {
        await page.keyboard.press("Tab");
        if (await page.evaluate(() => document.activeElement?.tagName === "SUMMARY")) break;
      }
      const outline = await page.evaluate(
        () => getComputedStyle(document.activeElement ?? document.body).outlineStyle,
      );
      expect(outline).toBe("solid");
      expect(await row.locator("dl").isVisible()).toBe(false);
      await page.keyboard.press("Enter");
      const failed = report.subjects.flatMap(({ name, module, requirements }) =>
        requirements.some((each) => each.id === id && each.status === "failed")
          ? [{ name, module }]
          : [],
      );
      await row.locator("dl").waitFor({ state: "visible" });
      const text = await row.locator("details").innerText();
      for (const { name } of failed) expect(text).toContain(name);
      expect(text).toContain("expected the list to be ordered by namespace");
      expect(text).toContain(
        `npx conformance ${failed.map(({ module }) => module).join(" ")} --filter ${id} --seed 7`,
      );
    });

    test("a link to a requirement shows it open, despite any filter", async () => {
      const page = await open();
      await page.getByRole("searchbox").fill("no such words");
      await page.evaluate((id) => {
        location.hash = `#${id}`;
      }, linked);
      await page.locator(`[id="${linked}"] details[open]`).waitFor({ state: "visible" });
      expect(await matches(page)).toBe("150 requirements");
    });

    test("the theme follows the system until the user switches it, and is remembered", async () => {
      const ground = (page: Page) =>
        page.evaluate(() => getComputedStyle(document.body).backgroundColor);
      const page = await open(report, { colorScheme: "dark" });
      const dark = await ground(page);
      await page.getByRole("button", { name: "Light theme" }).click();
      const light = await ground(page);
      expect(light).not.toBe(dark);
      expect(await page.getByRole("button", { name: "Dark theme" }).isVisible()).toBe(true);
      await page.reload();
      expect(await ground(page)).toBe(light);
      expect(await ground(await open(report, { colorScheme: "light" }))).toBe(light);
    });

    test("without scripts everything is there but the controls", async () => {
      const page = await open(report, { javaScriptEnabled: false });
      expect(await page.locator("tbody tr[id]:visible").count()).toBe(150);
      expect(await page.getByRole("button").count()).toBe(0);
      expect(await page.getByRole("searchbox").count()).toBe(0);
      expect(await page.locator(`[id="${first}"] summary`).isVisible()).toBe(true);
    });

    test("printing expands the rows with details, uses light colours, and collapses them afterwards", async () => {
      const page = await open(report, { colorScheme: "dark" });
      const closed = () => page.locator("details:not([open]):has(dl, table)").count();
      const before = await closed();
      expect(before).toBeGreaterThan(1);
      await page.emulateMedia({ media: "print" });
      await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
      expect(await closed()).toBe(0);
      expect(await page.locator("search").isVisible()).toBe(false);
      expect(await page.evaluate(() => getComputedStyle(document.body).backgroundColor)).toBe(
        "rgb(255, 255, 255)",
      );
      await page.evaluate(() => dispatchEvent(new Event("afterprint")));
      expect(await closed()).toBe(before);
    });

    // Expand every row first, because axe checks only what is visible.
    describe.each(["light", "dark"] as const)("in a %s theme", (colorScheme) => {
      test.each([1280, 360])("axe finds nothing at a width of %i", async (width) => {
        const page = await open(sampleReport(subjects, 10, eachStatus), {
          colorScheme,
          viewport: { width, height: 800 },
          bypassCSP: true,
        });
        await page.getByRole("button", { name: "Open details" }).click();
        await page.getByText("What each backend declares").click();
        await page.evaluate(axe.source);
        const violations: unknown = await page.evaluate(
          "axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations.map(({ id, nodes }) => ({ id, nodes: nodes.map(({ html }) => html) })))",
        );
        expect(violations).toEqual([]);
        const overflow = await page.evaluate(
          () => document.documentElement.scrollWidth - innerWidth,
        );
        expect(overflow).toBeLessThanOrEqual(0);
      });
    });

    test("names and messages stay plain text", async () => {
      const reported = (texts: readonly string[]): Report => ({
        ...sampleReport(texts, 10, () => "failed"),
        subjects: sampleReport(texts, 10, () => "failed").subjects.map((each, index) => ({
          ...each,
          requirements: each.requirements.map((requirement) => ({
            ...requirement,
            message: texts[index] ?? "",
          })),
          errors: [texts[index] ?? ""],
        })),
      });
      const elements = async (page: Page) => page.locator("*").count();
      const generated = await fc.sample(hostileText, { numRuns: 30, seed: 4711 });
      const texts = [...new Set([...hostileTexts, ...generated])];
      const page = await open(reported(texts));
      const seen = texts.map(visible);
      expect(await page.locator(".requirements thead bdi").allTextContents()).toEqual(seen);
      expect(await page.locator(".errors code").allTextContents()).toEqual(seen);
      expect(await page.locator("tr[id] >> nth=0").locator("dd code").allTextContents()).toEqual(
        seen,
      );
      const names = await page
        .locator("#subject option")
        .evaluateAll((options) => options.slice(1).map((each) => each.textContent));
      expect(names).toEqual(seen);
      const plain = await open(reported(texts.map((_, index) => `subject ${index}`)));
      expect(await elements(page)).toBe(await elements(plain));
    });

    test("the content security policy blocks scripts and requests", async () => {
      const page = await open();
      const said: string[] = [];
      page.removeAllListeners("console");
      page.on("console", (message) => said.push(message.text()));
      const outcomes = await page.evaluate(async () => {
        const script = document.createElement("script");
        script.textContent = "document.title = 'changed'";
        document.body.append(script);
        const image = document.createElement("img");
        const loaded = new Promise((resolve) => {
          image.addEventListener("load", () => resolve("loaded"));
          image.addEventListener("error", () => resolve("refused"));
        });
        image.src =
          "data:image/gif;base64,R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7";
        const fetched = await fetch("data:,x").then(
          () => "loaded",
          () => "refused",
        );
        return [document.title.includes("changed"), await loaded, fetched];
      });
      expect(outcomes).toEqual([false, "refused", "refused"]);
      expect(said.length).toBeGreaterThanOrEqual(3);
      for (const line of said) expect(line).toContain("Content Security Policy");
    });
  },
);

test("six subjects and 150 requirements are less than 300 KB, even if every one fails for every subject", () => {
  const size = (shown: Report) => Buffer.byteLength(renderHtml(shown));
  expect(size(report)).toBeLessThan(200_000);
  expect(size(sampleReport(subjects, 150, () => "failed"))).toBeLessThan(300_000);
});

test.skipIf(noBrowser !== undefined)("only the limits of the run's size are folded", async () => {
  const limited = requirementWith("T-1", (context) => {
    context.note("there was no prlimit");
    context.noteSize("ran 2 of 9 cases");
  });
  const page = await open(await runSuite([fakeSubject()], [limited], { quick: true }));
  const limits = page.getByRole("region", { name: "Limits of this run" });
  expect(await limits.innerText()).toContain("no prlimit");
  expect(await limits.innerText()).not.toContain("2 of 9");
  await limits.getByText("A quick run").click();
  expect(await limits.innerText()).toContain("2 of 9");
});
