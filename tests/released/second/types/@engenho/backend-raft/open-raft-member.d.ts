/** Opens a store whose cluster has a member that this process runs. */
import { type StoreBackend } from "@engenho/sdk";
import { type RaftMemberStatus } from "./member/member.ts";
import type { RaftMemberOptions } from "./raft-options.ts";
/** A store, and the member of its cluster that this process runs. */
export interface RaftMemberBackend extends StoreBackend {
    /** The member. `diagnostics().member` has its status too. */
    readonly member: {
        /** How it is now. */
        status(): RaftMemberStatus;
        /** The newest lines of its log, at most 64 KiB: etcd's JSON, one object a line. */
        logTail(): Promise<readonly string[]>;
    };
}
/** Errors are those of `createRaftBackend`, without backend and verb. */
export declare function openRaftMember(options: RaftMemberOptions): Promise<RaftMemberBackend>;
//# sourceMappingURL=open-raft-member.d.ts.map