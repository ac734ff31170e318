/** Placeholder backends that reject every operation with `unsupported`. */
export { kubeApiserverStub, nomadHttpStub, raftStub, supervisedSystemdStub, systemdDbusStub, } from "./named-stubs.ts";
export { StubBackend } from "./stub-backend.ts";
//# sourceMappingURL=index.d.ts.map