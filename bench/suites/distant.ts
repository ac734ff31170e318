/**
 * `engenho apply -f` and `delete -f` on PostgreSQL, where round trips take most of the time.
 * The baseline is the built checkout that `ENGENHO_BASELINE` names.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { startRelay } from "@engenho/conformance";
import { startPostgres } from "@engenho/testbed";
import type { BenchCase, Contestant } from "../src/bench-case.ts";
import { baselineCommand, postgresServer } from "./etcd-face/servers.ts";
import { command, cpuSecondsOf } from "./face/built-command.ts";
import { manifestFileOf, objectsOf } from "./growth/objects.ts";

type Verb = "apply" | "delete";
type Measure = "statements" | "time";

/** In each direction. */
const delayMs = 25;

function contestant(name: string, bin: string, verb: Verb, measure: Measure): Contestant {
  return {
    name,
    async open(count) {
      if (postgresServer === undefined) throw new Error("PostgreSQL is missing");
      const settings = { logging_collector: "on", log_filename: "all.log", log_statement: "all" };
      const server = await startPostgres(postgresServer, { settings });
      const relay = await startRelay({ host: "127.0.0.1", port: server.port });
      const log = join(await server.sql("SHOW data_directory"), "log/all.log");
      const statements = (): number =>
        readFileSync(log, "latin1").match(/ LOG: {2}(?:statement|execute)/g)?.length ?? 0;
      const objects = [...objectsOf("mixed", count)];
      const file = manifestFileOf(objects);
      let address = "";
      let earlier = 0;
      const engenho = (own: Verb): Promise<number> =>
        cpuSecondsOf([bin, own, "-f", file, "--store", address]);
      return {
        async before(round) {
          address = `postgres://postgres@127.0.0.1:${relay.port}/postgres?store=round${round}`;
          relay.delay(0);
          if (verb === "delete") await engenho("apply");
          earlier = statements();
          if (measure === "time") relay.delay(delayMs);
        },
        run: () => engenho(verb),
        ...(measure === "statements" && {
          figure: () => (statements() - earlier) / objects.length,
        }),
        async close() {
          await relay.close();
          await server.close();
        },
      };
    },
  };
}

function caseOf(name: string, verb: Verb, measure: Measure, manifests: number): BenchCase {
  return {
    name: `engenho ${verb} -f, ${name}`,
    measures: "seconds",
    unit: measure === "time" ? "s" : "statements",
    operations: { full: manifests, small: manifests / 5, tiny: 2 },
    rounds: { full: 1, small: 1, tiny: 1 },
    subject: contestant("this checkout", command, verb, measure),
    peers: baselineCommand ? [contestant("the baseline", baselineCommand, verb, measure)] : [],
    ...(measure === "statements" && { bar: { atMost: 1.5 } }),
  };
}

const verbs: readonly Verb[] = postgresServer === undefined ? [] : ["apply", "delete"];

export const cases: readonly BenchCase[] = verbs.flatMap((verb) => [
  caseOf("statements for each manifest", verb, "statements", 1_000),
  caseOf(`time with round trips of ${2 * delayMs} ms`, verb, "time", 250),
]);
