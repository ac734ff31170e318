/** The child process of a kill test. It runs a script, and kills itself at the crash point. */

import { errorLine } from "../../subject/error-line.ts";
import { serveParent } from "../children/serve-parent.ts";
import { runScript, type Script, type ScriptReply } from "./script.ts";

serveParent<ScriptReply>(async (script: Script, { subject, context, open, reply }) => {
  try {
    await runScript(
      await open(),
      script,
      (client) => reply({ type: "acknowledged", client }),
      () => {
        subject.kill?.(context);
        reply({ type: "crashing" });
        process.kill(process.pid, "SIGKILL");
      },
    );
    throw new Error("the script finished before its crash point");
  } catch (error) {
    reply({ type: "error", message: errorLine(error) });
  }
  process.exit(1);
});
