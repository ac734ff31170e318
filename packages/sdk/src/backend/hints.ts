/** What one `@engenho` package tells the driver of another about a call, beyond the contract. */

/** A symbol passes through wrappers that copy the options, and other backends ignore it. */
const key = Symbol.for("engenho.hints");

/**
 * A driver finds them on the scope of `checkReadable`, the entry of `check` and `put`, and the
 * options of `remove`.
 */
export interface Hints {
  /**
   * For a list or watch without a namespace: the namespaces in which it must be complete. It may
   * lack what the user may not see elsewhere. Default: all, and the cluster-scoped resources.
   */
  readonly neededNamespaces?: readonly string[];
  /**
   * Whether the caller relies on a write's condition, which may otherwise be the SDK's own.
   * Default: true for an `ifRevision` on a shared store.
   */
  readonly needsCondition?: boolean;
  /** For an apply: whether it takes over fields that other clients have set. Default: true. */
  readonly isForced?: boolean;
  /** For a delete: what happens to dependents, in Kubernetes' words. Default: `Background`. */
  readonly propagationPolicy?: string | undefined;
  /** For `validate`: has the system judge this write, without carrying it out. */
  readonly dryRun?: DryRun;
}

/** A driver that answers a dry run also follows the other hints of that write. */
export interface DryRun {
  readonly verb: "apply" | "delete";
  /** Called if the system would accept the write, with the object that it would then have. */
  readonly onAccepted: (object: object | undefined) => void;
}

/** Returns a copy that carries these hints in addition to its own. */
export function withHints<Carrier extends object>(carrier: Carrier, hints: Hints): Carrier {
  return { ...carrier, [key]: { ...hintsOf(carrier), ...hints } };
}

/** Returns `to` itself if `from` has no hints. */
export function passHints<Carrier extends object>(from: object, to: Carrier): Carrier {
  return key in from ? withHints(to, hintsOf(from)) : to;
}

/** Empty if it has none. */
export function hintsOf(carrier: object | undefined): Hints {
  return (Reflect.get(carrier ?? {}, key) as Hints | undefined) ?? {};
}

/** Marks a list or watch whose caller wants whatever the user may see, even if that is nothing. */
export function onlyVisible<Options extends object>(options: Options): Options {
  return withHints(options, { neededNamespaces: [] });
}
