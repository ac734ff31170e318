/** Kubernetes' `$(NAME)` syntax in commands, arguments, variables and `subPathExpr`. */

import type { Environment } from "./environment.ts";

export interface Variable {
  readonly text: string;
  /**
   * True if the text contains a Secret's value. It must then not become an argument, which every
   * user can read.
   */
  readonly isSecret: boolean;
}

export const secretInArgument =
  "uses a variable from a Secret, and every user of the host can read arguments: read it from the environment instead";

/**
 * Replaces `$(NAME)` of known variables, and `$$` by `$`. As in Kubernetes, a reference ends at the
 * first `)`, and an unknown one is copied unchanged, so a shell's `$(cat $$.pid)` stays as it is.
 */
export function expand(template: string, variables: ReadonlyMap<string, Variable>): Variable {
  let isSecret = false;
  const text = template.replaceAll(/\$\$|\$\(([^)]*)\)?/g, (match, name?: string) => {
    if (name === undefined || !match.endsWith(")")) return match.replaceAll("$$", () => "$");
    const variable = variables.get(name);
    if (variable?.isSecret === true) isSecret = true;
    return variable?.text ?? match;
  });
  return { text, isSecret };
}

/**
 * Whether the manifest alone shows that one of the templates uses a Secret. The keys of `envFrom`
 * are not known yet.
 */
export function usesSecret(templates: readonly string[], environment: Environment): boolean {
  const variables = new Map<string, Variable>();
  for (const { name, source } of environment.variables) {
    const isSecret =
      "template" in source
        ? expand(source.template, variables).isSecret
        : "object" in source && source.object.kind === "Secret";
    variables.set(name, { text: "", isSecret });
  }
  return templates.some((template) => expand(template, variables).isSecret);
}
