/** `engenho forget`: accepts the problems for which a mix is refused, and records it as it is. */

import { BackendError, redactAddress } from "@engenho/sdk";
import { maskSecrets } from "@engenho/sdk/internal";
import { isClusterFile, readOneFace } from "../cluster-file/read-cluster-file.ts";
import { type Command, UsageError } from "../command.ts";
import { Coordinator } from "../mix/coordinator.ts";
import { readRecords } from "../mix/part.ts";
import { Parts } from "../mix/parts.ts";
import { layoutsOf } from "../mix/record.ts";
import { explainProblems, lossOf } from "../mix/refusals.ts";
import type { Decision } from "../mix/rules/decide.ts";
import { argumentFor, findProblems, type Problem } from "../mix/rules/problems.ts";
import { withLockAdvice } from "../open/open-reader.ts";
import { indented } from "../terminal/explanation.ts";
import { visible } from "../terminal/visible.ts";

export const forget: Command = {
  name: "forget",
  usage: "cluster.yaml [PART...]",
  help: "accept the loss that an error names, so that a mix opens again",
  options: {
    restore: { type: "boolean", help: "accept what an unfinished restore has left" },
    routes: { type: "boolean", help: "go back to this file's routes, which another has replaced" },
  },
  async run([address = "", ...stores], options, terminal) {
    const flags = ["restore", "routes"].filter((name) => options[name] === true);
    if (address === "" || stores.length + flags.length === 0)
      throw new UsageError("expected cluster.yaml, and a PART, --restore or --routes");
    if (!isClusterFile(address)) throw new UsageError(`${address} is not a cluster file`);
    const report = (line: string): void => terminal.log(visible(line));
    const parts = new Parts(await readOneFace(address, terminal));
    try {
      await parts.open("existing");
      await readRecords(parts.all);
      const args = [
        ...stores.map((one) => addressMeant(one, parts)),
        ...flags.map((name) => `--${name}`),
      ];
      let accepted: readonly Problem[] | undefined;
      const decision = await new Coordinator(parts, "create", { report }).run({
        action: "write",
        forget: args,
        // A second attempt may find that the first has already solved some problems.
        check: (first) => void (accepted ??= args.flatMap((one) => problemsNamed(one, first))),
      });
      if (decision.answer === "refuse") describeRest(parts, decision, args).forEach(report);
      else
        for (const one of accepted ?? [])
          report(`forgot ${argumentFor(one)}: this ${lossOf(one, decision)}`);
    } catch (error) {
      throw withLockAdvice(error, "stop the server first");
    } finally {
      await parts.close();
    }
  },
};

/** An error also masks a word of an address that happens to be another part's password. */
function addressMeant(argument: string, { all }: Parts): string {
  const recorded = all.flatMap(({ record }) => layoutsOf(record)).flatMap(({ parts }) => parts);
  const addresses = new Set([...all, ...recorded].map(({ address }) => address));
  const [printed, another] = [...addresses].filter((one) => maskSecrets(one) === argument);
  return printed !== undefined && another === undefined ? printed : redactAddress(argument);
}

/** @throws BackendError `not_found` if the argument accepts nothing. */
function problemsNamed(argument: string, decision: Decision): readonly Problem[] {
  // An edit, such as the advised `misplaced: move`, has already made the file a new one.
  if (argument === "--routes" && decision.changesRoutes) return [{ code: "outdated" }];
  const problems = findProblems(decision, false);
  const isNamed = (problem: Problem): boolean => argumentFor(problem) === argument;
  // Sharing a part with another file is a problem only for moves and restores.
  for (const some of [problems, findProblems(decision, true)])
    if (some.some(isNamed)) return some.filter(isNamed);
  const mistakes: Readonly<Record<string, string>> = {
    "--restore": "the mix has no unfinished restore",
    "--routes": "the mix already has this file's routes",
  };
  const names = [...new Set(problems.flatMap((one) => argumentFor(one) ?? []))].join(" or ");
  const mistake = mistakes[argument] ?? `${argument} is not a lost part`;
  const fix = names === "" ? "there is nothing to forget" : `name ${names}`;
  throw new BackendError("not_found", `${mistake}: ${fix}`);
}

function describeRest(
  parts: Parts,
  decision: Decision,
  args: readonly string[],
): readonly string[] {
  const hasCommand = decision.problems.some((one) => argumentFor(one) !== undefined);
  const verdict = `noted ${args.join(" ")}, but the mix is still refused`;
  const again = hasCommand ? [] : ["then repeat this command"];
  return indented([...explainProblems(verdict, parts, decision), ...again]);
}
