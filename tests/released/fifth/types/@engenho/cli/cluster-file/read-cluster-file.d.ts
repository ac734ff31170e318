/** Reads and validates a cluster file without opening any store. */
import { type FaceDeclaration } from "@engenho/faces";
import { type PluginTesting, type StoreLocation } from "@engenho/sdk";
import { type EtcdSettings } from "../etcd/etcd-settings.ts";
import { type Listener } from "../server/listener.ts";
import { type PluginSources } from "../stores/plugins.ts";
import { type ReadManifest } from "../files/read-files.ts";
/** A value with its `file:line`. */
interface Placed<T> {
    readonly place: string;
    readonly value: T;
}
/** A face as the file declares it. */
export interface FacePlan {
    readonly declaration: FaceDeclaration;
    /** How a command names the face: `cluster.yaml`, or `cluster.yaml#name` if there are several. */
    readonly address: string;
    /** A hash of the host, the file's path and the face's name. */
    readonly writer: string;
    /** When the file was last saved, in Unix milliseconds. */
    readonly modifiedAt: number;
    readonly store: Placed<StorePlan>;
    readonly manifests: readonly Placed<string>[];
    /** Set for the protocol `kubernetes`. */
    readonly listener: Placed<Listener> | undefined;
    /** Set for the protocol `etcd`. No other face listens. */
    readonly etcd: Placed<EtcdSettings> | undefined;
}
/** A store that the file names. */
export interface PartPlan extends Placed<StoreLocation> {
    /** The address for messages and records, without secrets. */
    readonly address: string;
    /** What the suite needs to make a scratch store beside it. The text may have secrets. */
    readonly source: {
        readonly text: string;
        readonly testing?: PluginTesting | undefined;
    };
}
interface RoutePlan {
    readonly kinds?: readonly Placed<string>[];
    readonly namespaces?: readonly string[];
    readonly store: PartPlan;
}
/** A mix, or a single store if there are no routes. */
export interface StorePlan {
    readonly routes: readonly RoutePlan[];
    readonly otherwise: PartPlan;
    /** Former parts, whose resources are moved to the others. */
    readonly retired: readonly PartPlan[];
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
/** Like {@link readClusterFile}, for a command that works on one store. */
export declare function readOneFace(address: string, sources: PluginSources): Promise<FacePlan>;
/** Reads the files in a face's `manifests` setting. */
export declare function readFaceManifests(plan: FacePlan): Promise<readonly ReadManifest[]>;
export {};
//# sourceMappingURL=read-cluster-file.d.ts.map