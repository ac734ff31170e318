/** Decides how output and reports spell an address, so that its commands can be pasted. */

import { type BackendPlugin, redactMessage, redactAddress } from "@engenho/sdk";
import { withoutValues } from "./safe-text.ts";

/** A plugin's help with `//user@` or `//[USER[:PASSWORD]@]`. */
const takesLoneUser = /\/\/\[?user(?:name)?(?:\[:\w+\])?@/i;

/**
 * Returns the address itself if it has no secret, and otherwise its redacted form. Some systems
 * take a password in place of the user, so a lone word there is a name only if the help says so.
 */
export function shownAddress(address: string, help: BackendPlugin["help"] = []): string {
  const isHarmless = (word: string): boolean => redactMessage(word, address) === word;
  const hasUsers = help.some(([form]) => takesLoneUser.test(form));
  const rest = address
    .replace(/(?<=^[\w+.-]+:\/\/)([\w.-]+)@/, (all, user: string) =>
      hasUsers && isHarmless(user) ? "" : all,
    )
    .replaceAll(/(?<=[?&])[\w.-]+=(\w+)(?=&|$)/g, (all, value: string) =>
      isHarmless(value) ? "" : all,
    );
  return withoutValues(redactAddress(rest) === rest ? address : redactAddress(address));
}
