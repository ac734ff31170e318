/** Addresses of etcd clusters: `etcd://host:2379/prefix`, and `etcds://` for TLS. */
import { type BackendPlugin } from "@engenho/sdk";
/**
 * Opens `etcd://one:2379,two:2379/prefix` and `etcds://…`, with the parameters `timeout` and
 * `reads`. Credentials come from etcdctl's variables: `ETCDCTL_USER`, `ETCDCTL_PASSWORD`, and for
 * `etcds:` also `ETCDCTL_CACERT`, `ETCDCTL_CERT`, `ETCDCTL_KEY` and
 * `ETCDCTL_INSECURE_SKIP_TLS_VERIFY`. Its other variables cause a warning.
 */
export declare const plugin: BackendPlugin;
//# sourceMappingURL=plugin.d.ts.map