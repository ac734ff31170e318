export {
  createRaftBackend,
  plugin,
  type RaftBackendOptions,
  type RaftMemberBackend,
  type RaftMemberOptions,
  type RaftMemberStatus,
  type RaftStoreOptions,
} from "@engenho/backend-raft";
