/** Records where a subject came from, so that a child process can load the same subject. */

import type { Subject } from "./subject.ts";

/** Plain data from which a subject can be loaded. */
export type SubjectSource = ModuleSource | AddressSource | ProgramSource;

export interface ProgramSource {
  /** The value of `--exec`. */
  readonly exec: string;
  /** The value of `--address`. Without it, each store is a directory. */
  readonly template?: string | undefined;
  /** The value of `--previous`: the command of the program's last release. */
  readonly previous?: string | undefined;
}

export interface AddressSource {
  readonly address: string;
  /** The values of `--backend`. */
  readonly backends: readonly string[];
  /** The value of `--previous`: the module of the plugin's last release. */
  readonly previous?: string | undefined;
  /** Whether no crashes are tested, so that the plugin may be a driver program. */
  readonly allowsProgram?: boolean;
}

interface ModuleSource {
  /** The URL of a module whose default export is the subject. */
  readonly module: string;
}

/** Kept outside the subject, which may be frozen or a class instance. */
const sources = new WeakMap<Subject, SubjectSource>();

export function rememberSource(subject: Subject, source: SubjectSource): void {
  sources.set(subject, source);
}

/**
 * Where the command loaded the subject from. Its `module` may be that of a subject that it copies.
 */
export function loadedFrom(subject: Subject): SubjectSource | undefined {
  return sources.get(subject);
}

/** The subject's own `module`, or else where it was loaded from. */
export function sourceOf(subject: Subject): SubjectSource | undefined {
  return subject.module === undefined ? sources.get(subject) : { module: subject.module };
}

/** The URL of the subject's module, if it is known. */
export function moduleOf(subject: Subject): string | undefined {
  const source = sourceOf(subject);
  return source !== undefined && "module" in source ? source.module : undefined;
}
