/** Opens a store and runs a local etcd member for it. */
import { type StoreBackend } from "@engenho/sdk";
import { type RaftMemberStatus } from "./member/member.ts";
import type { RaftMemberOptions } from "./raft-options.ts";
/** A store whose process also runs a member of its etcd cluster. */
export interface RaftMemberBackend extends StoreBackend {
    /** The local member. Its status is also in `diagnostics().member`. */
    readonly member: {
        /** The current status of the etcd process. */
        status(): RaftMemberStatus;
        /** The last lines of etcd's log, at most 64 KiB. Each line is a JSON object. */
        logTail(): Promise<readonly string[]>;
    };
}
/** Throws the errors documented on `createRaftBackend`, which adds the backend name and verb. */
export declare function openRaftMember(options: RaftMemberOptions): Promise<RaftMemberBackend>;
//# sourceMappingURL=open-raft-member.d.ts.map