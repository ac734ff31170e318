/** Records where a subject came from, so that a child process can load the same subject. */

import type { Subject } from "./subject.ts";

/** Plain data from which a subject can be loaded. */
export interface SubjectSource {
  /** The URL of a module whose default export is the subject. */
  readonly module: string;
}

/** Kept outside the subject, which may be frozen or a class instance. */
const sources = new WeakMap<Subject, SubjectSource>();

export function rememberSource(subject: Subject, source: SubjectSource): void {
  sources.set(subject, source);
}

/** The subject's own `module`, or else where it was loaded from. */
export function sourceOf(subject: Subject): SubjectSource | undefined {
  return subject.module === undefined ? sources.get(subject) : { module: subject.module };
}

/** The URL of the subject's module, if it is known. */
export function moduleOf(subject: Subject): string | undefined {
  return sourceOf(subject)?.module;
}
