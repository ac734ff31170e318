/** The kinds in which the etcd face keeps its own records. They are not Kubernetes objects. */

/** The kinds as references spell them. */
export const etcdRecordKinds = {
  /** Holds the reserved revisions, and the id of the active face. */
  state: "EtcdState.engenho.dev",
  /** Holds an etcd key that names no object. */
  key: "EtcdKey.engenho.dev",
} as const;

/** Whether a reference's kind is one of {@link etcdRecordKinds}. */
export function isEtcdRecordKind(kind: string): boolean {
  return kind === etcdRecordKinds.state || kind === etcdRecordKinds.key;
}
