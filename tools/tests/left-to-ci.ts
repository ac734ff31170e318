/**
 * The test files that take longest, by project: `npm test`, which sets QUICK, leaves them to
 * `CI=true npm test`.
 */

const longest: Readonly<Record<string, readonly string[]>> = {
  bench: ["test/bench.test.ts"],
  "examples/custom-backend": ["test/conformance.test.ts"],
  "examples/plain-backend": ["test/conformance.test.ts"],
  "examples/redis": ["test/conformance.test.ts"],
  "examples/s3": ["test/conformance.test.ts", "test/two-servers.test.ts"],
  "examples/raft-cluster": ["test/cluster.test.ts"],
  "packages/backend-fs": [
    "test/command.test.ts",
    "test/conformance.test.ts",
    "test/earlier-openings.test.ts",
    "test/faults.test.ts",
    "test/journal-replay.test.ts",
    "test/lock.test.ts",
    "test/permissions.test.ts",
    "test/power-loss.test.ts",
    "test/system-faults.test.ts",
  ],
  "packages/backend-kube": [
    "test/aggregated.test.ts",
    "test/conformance.test.ts",
    "test/definitions.test.ts",
    "test/faults.test.ts",
    "test/manifests.test.ts",
    "test/others.test.ts",
    "test/restore-checks.test.ts",
    "test/restores.test.ts",
    "test/shared-cluster.test.ts",
  ],
  "packages/backend-nomad": [
    "test/conformance.test.ts",
    "test/faults.test.ts",
    "test/interop.test.ts",
    "test/plugin.test.ts",
    "test/races.test.ts",
    "test/tasks.test.ts",
  ],
  "packages/backend-postgres": [
    "test/conformance.test.ts",
    "test/database.test.ts",
    "test/failover.test.ts",
    "test/interop.test.ts",
  ],
  "packages/backend-raft": [
    "test/auth.test.ts",
    "test/conformance.test.ts",
    "test/disconnect.test.ts",
    "test/faults/faults.test.ts",
    "test/load.test.ts",
    "test/member-conformance.test.ts",
    "test/member.test.ts",
    "test/older-state.test.ts",
    "test/other-etcds.test.ts",
    "test/tls.test.ts",
    "test/trouble.test.ts",
  ],
  "packages/backend-systemd": [
    "test/conformance.test.ts",
    "test/docker.test.ts",
    "test/pod-fields.test.ts",
    "test/pod-host.test.ts",
    "test/pod-lifecycle.test.ts",
    "test/pod-probes.test.ts",
    "test/pod-runtime.test.ts",
    "test/pods.test.ts",
    "test/slow-start.test.ts",
    "test/steps.test.ts",
  ],
  "packages/cli": [
    "test/etcd-tools.test.ts",
    "test/kubeadm.test.ts",
    "test/kubernetes-storage.test.ts",
    "test/real-cluster/commands.test.ts",
    "test/real-cluster/restores.test.ts",
    "test/real-kubernetes.test.ts",
    "test/removed-settings.test.ts",
    "test/running-pods.test.ts",
    "test/service.test.ts",
    "test/units.test.ts",
  ],
  "packages/conformance": [
    "test/init-starts.test.ts",
    "test/capabilities.test.ts",
    "test/command.test.ts",
    "test/correct-backends.test.ts",
    "test/init.test.ts",
    "test/interop.test.ts",
    "test/killed.test.ts",
    "test/limits.test.ts",
    "test/manifests.test.ts",
    "test/mutants/mutants.test.ts",
    "test/odd-capabilities.test.ts",
    "test/report-page.test.ts",
    "test/subtle-bugs.test.ts",
    "test/unusual-backends.test.ts",
    "test/wrapped.test.ts",
  ],
  "packages/etcd-face": ["test/failover.test.ts"],
  "packages/faces": ["test/conformance.test.ts", "test/interop.test.ts", "test/scattered.test.ts"],
  "packages/kube-face": [
    "test/alike/alike.test.ts",
    "test/clients/outside-suites.test.ts",
    "test/linearizable.test.ts",
    "test/parity/parity.test.ts",
    "test/two-servers.test.ts",
  ],
  "packages/sdk": ["test/hostile/cost.test.ts"],
  "packages/testbed": ["test/etcd-cluster.test.ts", "test/leaves-nothing.test.ts"],
  "tests/platforms": ["ignored-case.test.ts"],
  "tests/programs": ["examples.test.ts", "exec.test.ts"],
  "tests/released": ["third-systemd.test.ts"],
  "tests/docs": ["reference-pages.test.ts"],
  // These install the packages and run the commands from the documentation.
  "tests/packaging": [
    "alpine.test.ts",
    "clone.test.ts",
    "windows.test.ts",
    "init.test.ts",
    "linters.test.ts",
    "outside-project.test.ts",
    "pages.test.ts",
    "git-install.test.ts",
    "readme.test.ts",
    "release.test.ts",
    "released-programs.test.ts",
    "tls.test.ts",
  ],
};

/** The files of a project that this run leaves out. */
export function leftToCi(project: string): readonly string[] {
  return process.env["QUICK"] === "true" ? (longest[project] ?? []) : [];
}

/** How many files this run leaves out. */
export function countLeftToCi(): number {
  return Object.keys(longest).flatMap(leftToCi).length;
}
