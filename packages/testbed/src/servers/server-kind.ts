/** Describes how to find, build or install a server program. */

/** A server program that tests need. */
export interface ServerKind {
  /** The name of its executable, which messages also use. */
  readonly name: string;
  /**
   * The environment variable that selects the program: a path, or the name of a source (`cache`,
   * `go`, `conda`, `npm`, `path`, `debian`). The same name with the suffix `_MINIMUM` overrides
   * `minimumVersion`.
   */
  readonly variable: string;
  /** The oldest version that the tests support. */
  readonly minimumVersion: string;
  /** The arguments that make the program print its version. */
  readonly versionArguments: readonly string[];
  /** Matches that output. The first group is the version. */
  readonly versionPattern: RegExp;
  /**
   * If true, only `CI=true` starts a build; other runs use the program only if it is already there.
   * Default false.
   */
  readonly isSlowToBuild?: boolean;
  /** How to build it with Go, if it can be. */
  readonly go?: GoBuild;
  /**
   * Its package on conda-forge. A kind that has one is never taken from PATH, where the version is
   * not pinned.
   */
  readonly conda?: CondaPackage;
  /** Its maker's package on npm. Like a conda package, it rules out PATH. */
  readonly npm?: NpmPackage;
  /** Its Debian package, if there is one. */
  readonly debian?: {
    readonly package: string;
    /** The path of the executable inside the package, such as `usr/bin/etcd`. */
    readonly program: string;
  };
}

/** A build from pinned Go modules. */
export interface GoBuild {
  /** The directory with the go.mod and go.sum that pin every module. */
  readonly directory: URL;
  /** The import path of the main package. */
  readonly package: string;
  /** Extra linker flags, such as the version if the sources do not contain it. */
  readonly linkerFlags?: string;
  /** How long a first build takes on two cores, for the progress message. */
  readonly duration: string;
}

/** One exact version of a conda-forge package. */
export interface CondaPackage {
  readonly package: string;
  readonly version: string;
  /** The name of its executable. Default: the name of the package. */
  readonly program?: string;
  /** Whether the program needs the other files of its package. Default: false. */
  readonly keepsAllFiles?: boolean;
}

/** One exact version of an npm package that holds a program for this platform. */
export interface NpmPackage {
  readonly package: string;
  readonly version: string;
  /** The path of the executable inside the package, such as `bin/bun`. */
  readonly program: string;
}
