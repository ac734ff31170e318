/** Common reasons for leaving out a step. Each completes the sentence "this step needs …". */

export const needs = {
  anyReference: "a backend that accepts any reference",
  anyText: "a backend that accepts any JSON and YAML and preserves its bytes",
  atomicRestore: "atomic restores",
  crash: "a durable store with crash() and reopen() hooks",
  externalWrites: "external writes",
  linearizable: "linearizable reads",
  reopen: "a durable store with a reopen() hook",
  restore: "the restore verb",
  sharing: "a shared store",
  singleHandle: "a store with no other open handle",
  snapshot: "the snapshot verb",
  watch: "the watch verb",
} as const;
