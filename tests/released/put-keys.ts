/** Gives an etcd that is new the keys of another one, each with the revision that it had there. */

/** One key and what it held. */
export interface EtcdKey {
  readonly key: string;
  /** In base64. */
  readonly value: string;
  /** Its `mod_revision`; keys that were written at once share one. */
  readonly revision: number;
}

/** Every write counts the cluster's revision up by one, from 1 on: writes elsewhere fill what lies between. */
export async function putKeys(endpoint: string, keys: readonly EtcdKey[]): Promise<void> {
  const last = Math.max(...keys.map(({ revision }) => revision));
  for (let revision = 2; revision <= last; revision++) {
    const written = keys.filter((each) => each.revision === revision);
    const pairs = written.length > 0 ? written : [{ key: "released/padding", value: "" }];
    const success = pairs.map(({ key, value }) => ({
      request_put: { key: Buffer.from(key).toString("base64"), value },
    }));
    const response = await fetch(`${endpoint}/v3/kv/txn`, {
      method: "POST",
      body: JSON.stringify({ success }),
    });
    const answer = await response.text();
    if (!response.ok || JSON.parse(answer).header.revision !== String(revision))
      throw new Error(`revision ${revision} was not written: ${answer}`);
  }
}
