/** A kube-apiserver and its clients, for backend-kube and kube-face. */

import type { ServerKind } from "./server-kind.ts";

const directory = new URL("../../go/kubernetes/", import.meta.url);

/** The Go module's sources do not contain their version. */
const linkerFlags = "-X k8s.io/component-base/version.gitVersion=v1.37.3";

/** The Kubernetes API server. It needs an etcd. */
export const kubeApiserver: ServerKind = {
  name: "kube-apiserver",
  variable: "ENGENHO_KUBE_APISERVER",
  minimumVersion: "1.30",
  versionArguments: ["--version"],
  versionPattern: /^Kubernetes v(\S+)$/m,
  isSlowToBuild: true,
  go: {
    directory,
    package: "k8s.io/kubernetes/cmd/kube-apiserver",
    linkerFlags,
    duration: "5 to 15 minutes",
  },
};

/** Tests use it as another client of a store. */
export const kubectl: ServerKind = {
  name: "kubectl",
  variable: "ENGENHO_KUBECTL",
  minimumVersion: "1.30",
  versionArguments: ["version", "--client"],
  versionPattern: /^Client Version: v(\S+)$/m,
  isSlowToBuild: true,
  go: {
    directory,
    package: "k8s.io/kubernetes/cmd/kubectl",
    linkerFlags,
    duration: "a minute after kube-apiserver",
  },
};

/** Kubernetes' own controllers, which tests run against kube-face. */
export const kubeControllerManager: ServerKind = {
  ...kubeApiserver,
  name: "kube-controller-manager",
  variable: "ENGENHO_KUBE_CONTROLLER_MANAGER",
  go: {
    directory,
    package: "k8s.io/kubernetes/cmd/kube-controller-manager",
    linkerFlags,
    duration: "a minute or two after kube-apiserver",
  },
};

/** Built from the same pins as the others, so that Go compiles the client libraries once. */
export const helm: ServerKind = {
  name: "helm",
  variable: "ENGENHO_HELM",
  minimumVersion: "3.14",
  versionArguments: ["version", "--short"],
  versionPattern: /^v([\d.]+)/m,
  isSlowToBuild: true,
  go: { directory, package: "helm.sh/helm/v3/cmd/helm", duration: "a minute after kubectl" },
};

/** Its package also has the kubelet and the control plane, which would take long to build. */
export const kubeadm: ServerKind = {
  name: "kubeadm",
  variable: "ENGENHO_KUBEADM",
  minimumVersion: "1.31",
  versionArguments: ["version", "--output=short"],
  versionPattern: /^v([\d.]+)/m,
  isSlowToBuild: true,
  conda: {
    package: "kubernetes-server",
    version: "1.34.3",
    program: "kubeadm",
    keepsAllFiles: true,
  },
};
