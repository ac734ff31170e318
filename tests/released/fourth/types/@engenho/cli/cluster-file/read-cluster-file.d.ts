/** Reads and validates a cluster file without opening any store. */
import { type FaceDeclaration } from "@engenho/faces";
import { type StoreLocation } from "@engenho/sdk";
import { type EtcdSettings } from "../etcd/etcd-settings.ts";
import { type Listener } from "../server/listener.ts";
import { type PluginSources } from "../stores/plugins.ts";
import { type ReadManifest } from "../files/read-files.ts";
/** A value with its `file:line`. */
export interface Placed<T> {
    readonly place: string;
    readonly value: T;
}
/** A face as the file declares it. */
export interface FacePlan {
    readonly declaration: FaceDeclaration;
    readonly store: Placed<StorePlan>;
    readonly manifests: readonly Placed<string>[];
    /** Set for the protocol `kubernetes`. */
    readonly listener: Placed<Listener> | undefined;
    /** Set for the protocol `etcd`. No other face listens. */
    readonly etcd: Placed<EtcdSettings> | undefined;
}
interface RoutePlan {
    readonly kinds?: readonly Placed<string>[];
    readonly namespaces?: readonly string[];
    readonly store: Placed<StoreLocation>;
}
/** A mix, or a single store if there are no routes. */
interface StorePlan {
    readonly routes: readonly RoutePlan[];
    readonly otherwise: Placed<StoreLocation>;
    readonly misplaced: "refuse" | "move";
    /** Without routes: the store that the address names for the kinds that it does not hold. */
    readonly otherKinds?: StoreLocation | undefined;
}
export declare function isClusterFile(address: string): boolean;
/**
 * Returns all faces of `cluster.yaml`, or the named face of `cluster.yaml#name`.
 *
 * @throws BackendError with the file and line.
 */
export declare function readClusterFile(address: string, sources: PluginSources): Promise<readonly FacePlan[]>;
/** Reads the files in a face's `manifests` setting. */
export declare function readFaceManifests(plan: FacePlan): Promise<readonly ReadManifest[]>;
export {};
//# sourceMappingURL=read-cluster-file.d.ts.map