/** A user who is not root manages units as far as polkit allows it. */

import fs from "node:fs";
import { dirname, join } from "node:path";
import { binFlags, engenhoBin, startSystemd, systemdProblem } from "@engenho/testbed";
import { expect, test } from "vitest";

const problem =
  (await systemdProblem()) ??
  (fs.existsSync("/usr/bin/pkaction") ? undefined : "polkit is missing (apt-get install polkitd)");
if (problem !== undefined && process.env["CI"] === "true") throw new Error(problem);
if (problem !== undefined) console.warn(`testbed: SKIPPED systemd: ${problem}`);

const rule = `polkit.addRule(function (action, subject) {
  if (subject.user != "nobody" || action.id.indexOf("org.freedesktop.systemd1.") != 0) return null;
  var isDenied = action.lookup("unit") == "guarded.service" && action.lookup("verb") == "stop";
  return isDenied ? polkit.Result.NO : polkit.Result.YES;
});
`;
const runs = "[Service]\nType=exec\nExecStart=/bin/sleep infinity\n";
const enabled = `${runs}[Install]\nWantedBy=multi-user.target\n`;

test.skipIf(problem !== undefined)(
  "a delete stops the unit if polkit allows it, and otherwise reports the denial",
  { timeout: 300_000 },
  async () => {
    const repository = join(import.meta.dirname, "../../..");
    await using machine = await startSystemd({ shared: [repository, dirname(process.execPath)] });
    const files = {
      "etc/polkit-1/rules.d/deploy.rules": rule,
      "etc/systemd/system/theirs.service": `[Unit]\nRequires=web.service\n${runs}`,
      "tmp/web.service": enabled,
      "tmp/guarded.service": enabled,
    };
    for (const [path, text] of Object.entries(files))
      fs.writeFileSync(join(machine.root, path), text);
    // The capability lets the user read a checkout in root's home. It means nothing to the bus.
    const asUser = ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"];
    const reads = ["--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search"];
    const command = ["env", "ENGENHO_STORE=systemd:", process.execPath, ...binFlags, engenhoBin];
    const engenho = (...words: readonly string[]) =>
      machine.run("env", "--chdir=/tmp", ...asUser, ...reads, ...command, ...words);
    const states = async (...units: readonly string[]): Promise<string> =>
      (await machine.run("systemctl", "is-active", ...units)).output;
    await machine.run("mkdir", "-p", "/run/systemd/system");
    const directories = ["/etc/systemd/system", "/run/systemd/system", "/var/lib/engenho"];
    await machine.run("chown", "nobody", ...directories);

    expect(await engenho("apply", "-f", "web.service,guarded.service")).toMatchObject({ code: 0 });
    await machine.run("systemctl", "start", "theirs");
    expect(await engenho("delete", "-f", "web.service")).toMatchObject({
      code: 0,
      complaint: expect.stringMatching(/also stops .*: theirs.service\n/),
    });
    await expect.poll(() => states("web", "theirs")).toBe("inactive\ninactive\n");

    expect(await engenho("delete", "-f", "guarded.service")).toMatchObject({
      code: 1,
      complaint: expect.stringMatching(/systemd denied .*run as root/),
    });
    expect(await engenho("apply", "-f", "web.service")).toMatchObject({
      code: 0,
      complaint: expect.stringMatching(/guarded.service: its delete is unfinished: .*denied/),
    });
    await machine.run("env", "--chdir=/tmp", ...command, "apply", "-f", "web.service");
    expect(await states("guarded")).toBe("inactive\n");
  },
);
