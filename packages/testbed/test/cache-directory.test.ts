import { expect, test } from "vitest";
import { cacheDirectory } from "../src/servers/cache-directory.ts";

test.each(["XDG_CACHE_HOME", "ENGENHO_TESTBED_CACHE"])("an empty %s counts as unset", (name) => {
  expect(cacheDirectory({ [name]: "" })).toBe(cacheDirectory({}));
});
