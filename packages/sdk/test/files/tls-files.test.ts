import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { TlsFiles } from "../../src/files/tls-files.ts";

const directory = mkdtempSync(join(tmpdir(), "tls-files-"));
afterAll(() => rmSync(directory, { recursive: true }));

const block = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----";

function authorityAfter(text: string) {
  const ca = join(directory, "ca.crt");
  writeFileSync(ca, text);
  return new TlsFiles({ ca }, { ca: "earlier" }).read().ca;
}

test("a whole file replaces the authority", () => {
  for (const text of [block, `# root\r\n${block}\r\n${block}\r\n# end\r\n`])
    expect(authorityAfter(text)).toBe(text);
});

test("a file that lacks its start or its end leaves the earlier authority in use", () => {
  for (let cut = 1; cut <= block.length; cut++) {
    expect(authorityAfter(block.slice(cut))).toBe("earlier");
    expect(authorityAfter(block.slice(0, -cut))).toBe("earlier");
  }
});

test("a pair is renewed even if only the caller's client knows its passphrase", () => {
  const paths = { cert: join(directory, "client.crt"), key: join(directory, "client.key") };
  const issue = () => {
    const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /CN=test";
    const output = ["-passout", "pass:secret", "-out", paths.cert, "-keyout", paths.key];
    execFileSync("openssl", [...request.split(" "), ...output], { stdio: "pipe" });
    return { cert: readFileSync(paths.cert, "utf8"), key: readFileSync(paths.key, "utf8") };
  };
  const files = new TlsFiles(paths, issue());
  const renewed = issue();
  expect(files.read()).toEqual(renewed);
});
