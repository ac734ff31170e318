/** A password is masked also where a client has quoted it, and its error is printed with fields. */

import { inspect } from "node:util";
import { expect, test } from "vitest";
import { redactMessage } from "../src/plugin/redact-address.ts";

test.each(['left"right', "left\\right", "left'\"`right"])("the password %s", (password) => {
  const address = `mine://app:${encodeURIComponent(password)}@host/db`;
  for (const reason of [password, JSON.stringify({ password }), inspect({ password })])
    expect(redactMessage(inspect({ reason }), address)).not.toMatch(/left|right/);
});
