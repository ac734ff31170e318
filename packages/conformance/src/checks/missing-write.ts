import type { StoreBackend } from "@engenho/sdk";
import { errorLine } from "../subject/error-line.ts";
import { rejection } from "./assertions.ts";
import { fixturesOf } from "./fixtures/fixtures.ts";

/** Says which of these acknowledged writes cannot be read, as a clause. */
export async function missingWrite(
  backend: StoreBackend,
  names: readonly string[],
): Promise<string | undefined> {
  const fixtures = fixturesOf(backend);
  for (const name of names) {
    const failure = await rejection(backend.get(fixtures.ref(name), fixtures.format));
    if (failure !== undefined)
      return `the get of an acknowledged write failed with ${errorLine(failure.value)}`;
  }
  return undefined;
}
