/** Addresses of etcd clusters: `etcd://host:2379/prefix`, and `etcds://` for TLS. */
import { type BackendPlugin } from "@engenho/sdk";
/**
 * Opens `etcd://one:2379,two:2379/prefix` and `etcds://…`, with the parameters `timeout` and `reads`. Credentials come from
 * etcdctl's variables: `ETCDCTL_USER`, `ETCDCTL_PASSWORD`, and for `etcds:` also `ETCDCTL_CACERT`, `ETCDCTL_CERT` and `ETCDCTL_KEY`.
 */
export declare const plugin: BackendPlugin;
//# sourceMappingURL=plugin.d.ts.map