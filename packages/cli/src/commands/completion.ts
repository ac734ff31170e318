/** `engenho completion`: generates shell completion scripts from the commands and their options. */

import { type Command, exactly, type Option, UsageError } from "../command.ts";
import { backendOption } from "../stores/plugins.ts";

const scripts = new Map([
  ["bash", bash],
  ["zsh", zsh],
  ["fish", fish],
]);

/** A fixed list, because opening a store to read its kinds could be slow or blocked by a lock. */
const usualKinds =
  "configmaps cronjobs daemonsets deployments events ingresses jobs namespaces nodes pods secrets services statefulsets";

/** @param others Every other command. */
export function completionOf(others: readonly Command[]): Command {
  const completion: Command = {
    name: "completion",
    usage: "SHELL",
    help: "print a completion script for bash, zsh or fish",
    options: {},
    async run(values, _, terminal) {
      const [shell = ""] = exactly(values, "SHELL");
      const script = scripts.get(shell);
      if (script === undefined) throw new UsageError("SHELL must be bash, zsh or fish");
      terminal.print(script([...others, completion]).join("\n"));
    },
  };
  return completion;
}

/** The completions for a command's arguments. Empty means that the shell completes file names. */
function wordsOf({ usage }: Command): string {
  if (usage === "SHELL") return [...scripts.keys()].join(" ");
  return usage.startsWith("KIND") ? usualKinds : "";
}

function flagsOf([long, { short }]: readonly [string, Option]): readonly string[] {
  return short === undefined ? [`--${long}`] : [`--${long}`, `-${short}`];
}

function bash(commands: readonly Command[]): readonly string[] {
  // Each case pattern matches "command,previous word,current word".
  const cases = commands.flatMap((command) => {
    const options = Object.entries({ ...command.options, backend: backendOption });
    const values = options
      .filter(([, { type }]) => type === "string")
      .map((option) => [
        flagsOf(option)
          .map((flag) => `${command.name},${flag},*`)
          .join("|"),
        option[1].choices?.join(" ") ?? "",
      ]);
    return [
      ...values,
      [`${command.name},*,-*`, [...options.flatMap(flagsOf), "--help"].join(" ")],
      [`${command.name},*`, wordsOf(command)],
    ];
  });
  return [
    "_engenho() {",
    '  local offers="" current="${COMP_WORDS[COMP_CWORD]}"',
    '  case "${COMP_WORDS[1]},${COMP_WORDS[COMP_CWORD-1]},$current" in',
    ...cases.map(([pattern, words]) => `    ${pattern}) offers="${words}" ;;`),
    "  esac",
    `  if [ "$COMP_CWORD" = 1 ]; then offers="${commands.map(({ name }) => name).join(" ")}"; fi`,
    '  COMPREPLY=($(compgen -W "$offers" -- "$current"))',
    "}",
    "complete -o default -F _engenho engenho",
  ];
}

function zsh(commands: readonly Command[]): readonly string[] {
  return [
    "(( $+functions[compdef] )) || { autoload -U compinit && compinit; }",
    "autoload -U bashcompinit && bashcompinit",
    ...bash(commands),
  ];
}

function fish(commands: readonly Command[]): readonly string[] {
  const quoted = (text: string): string => `'${text.replaceAll(/['\\]/g, "\\$&")}'`;
  return commands.flatMap((command) => {
    const within = `complete -c engenho -n '__fish_seen_subcommand_from ${command.name}'`;
    const options = Object.entries({ ...command.options, backend: backendOption }).map(
      ([long, { short, type, choices, help }]) => {
        const value = choices ? ` -x -a '${choices.join(" ")}'` : type === "string" ? " -r -F" : "";
        return `${within} -l ${long}${short ? ` -s ${short}` : ""}${value} -d ${quoted(help)}`;
      },
    );
    return [
      `complete -c engenho -n __fish_use_subcommand -f -a ${command.name} -d ${quoted(command.help)}`,
      ...(wordsOf(command) === "" ? [] : [`${within} -f -a '${wordsOf(command)}'`]),
      ...options,
    ];
  });
}
