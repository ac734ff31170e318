export {
  StubBackend,
  kubeApiserverStub,
  nomadHttpStub,
  raftStub,
  supervisedSystemdStub,
  systemdDbusStub,
} from "@engenho/sdk/stub";
