/** Finds out what `pods`, `deploy/web`, `pods,svc` and `all` mean. */

import { type Command, namespaceOption, type Options, textOption, UsageError } from "./command.ts";
import type { Kind, Query } from "./kinds/kind.ts";

/** All objects of a kind, or one by name. */
export interface Selected {
  readonly kind: Kind;
  readonly query: Query;
}

export const queryOptions: Command["options"] = {
  namespace: namespaceOption,
  "all-namespaces": { type: "boolean", short: "A", help: "of all namespaces" },
  selector: {
    type: "string",
    short: "l",
    value: "LABELS",
    help: "those with these labels: app=web",
  },
};

/** @throws UsageError */
export function selectObjects(
  values: readonly string[],
  options: Options,
  kinds: readonly Kind[],
): readonly Selected[] {
  const allNamespaces = options["all-namespaces"] === true;
  const [namespace, labels] = [textOption(options, "namespace"), textOption(options, "selector")];
  return namedBy(values, kinds).map(({ kind, name }) => {
    // An unset shell variable must not stand for the whole collection.
    if (name === "") throw new UsageError("a name is empty");
    if (name !== undefined && allNamespaces && kind.isNamespaced)
      throw new UsageError("a name is in one namespace: leave out --all-namespaces");
    return { kind, query: { namespace, allNamespaces, labels, name } };
  });
}

function namedBy(
  values: readonly string[],
  kinds: readonly Kind[],
): readonly { readonly kind: Kind; readonly name: string | undefined }[] {
  const [first = "", ...names] = values;
  if (first === "") throw new UsageError("say what: pods, deploy/web, all");
  if (first.includes("/")) {
    return values.map((value) => {
      // The name of a Nomad job may have slashes.
      const [kind = "", ...rest] = value.split("/");
      const name = rest.join("/");
      if (kind === "" || name === "") {
        throw new UsageError(`${value} is not KIND/NAME`);
      }
      return { kind: kindCalled(kind, kinds), name };
    });
  }
  const found = first
    .split(",")
    .flatMap((word) =>
      word === "all"
        ? kinds.filter(({ categories }) => categories.includes(word))
        : [kindCalled(word, kinds)],
    );
  // Of kinds in two versions, the first is the one that counts.
  const once = found.filter(
    (kind, index) => found.findIndex((one) => isSameKind(one, kind)) === index,
  );
  return names.length === 0
    ? once.map((kind) => ({ kind, name: undefined }))
    : once.flatMap((kind) => names.map((name) => ({ kind, name })));
}

function isSameKind(a: Kind, b: Kind): boolean {
  return a.group === b.group && a.kind === b.kind;
}

function kindCalled(word: string, kinds: readonly Kind[]): Kind {
  const [name = "", ...parts] = word.toLowerCase().split(".");
  // As with kubectl, the beginning of a group is enough: `services.systemd`.
  const found = kinds.find(
    ({ names, group }) =>
      names.includes(name) && parts.every((part, index) => group.split(".")[index] === part),
  );
  if (found === undefined) throw new UsageError(`there is no kind ${word}`);
  return found;
}
