/**
 * A real browser for tests of the page: Debian's Chromium, or another one that is on this machine.
 */

import { existsSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";

const executable = [
  // The headless shell uses a third of the CPU time.
  "/usr/bin/chromium-headless-shell",
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
].find((path) => existsSync(path));

/** Why the tests cannot run here. In CI they run anyway, and fail. */
export const noBrowser: string | undefined =
  executable === undefined && process.env["CI"] !== "true"
    ? "there is no Chromium: apt-get install chromium-headless-shell"
    : undefined;

/** Starts the browser with a temporary profile. */
export async function openBrowser(): Promise<Browser> {
  if (executable === undefined) throw new Error("there is no Chromium");
  return await chromium.launch({
    executablePath: executable,
    args: [
      "--no-sandbox",
      "--disable-gpu",
      "--disable-background-networking",
      "--disable-quic",
      "--no-first-run",
      "--disable-component-update",
      "--disable-sync",
    ],
  });
}
