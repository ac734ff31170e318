/** The process of `startOpener`. It keeps the store open until it is killed. */

import { errorLine } from "../../subject/error-line.ts";
import { serveParent } from "../children/serve-parent.ts";
import type { OpenReply, OpenRequest } from "./opener.ts";

serveParent<OpenReply>(async ({ endpoint }: OpenRequest, { subject, context, reply }) => {
  try {
    await subject.reopen?.({ ...context, ...(endpoint && { endpoint }) });
    reply({});
  } catch (error) {
    reply({ error: errorLine(error) });
  }
});
