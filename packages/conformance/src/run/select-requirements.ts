/** Selects the requirements to run. */

import { isBasic, type Profile, type Requirement } from "../requirements/requirement.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";

/** Which requirements to run. An omitted field selects everything. */
export interface Selection {
  /** Only the basic requirements. */
  readonly smoke?: boolean | undefined;
  /** Only requirements of these profiles. */
  readonly profiles?: readonly Profile[] | undefined;
  /**
   * Text to find in the id or title, ignoring case, a regular expression such as `/^CORE-01/`, or
   * several ids joined by commas.
   */
  readonly filter?: string | undefined;
  /** Leaves out requirements that match any of these patterns, which work like `filter`. */
  readonly skip?: readonly string[] | undefined;
  /** Only requirements with exactly these ids. */
  readonly ids?: readonly string[] | undefined;
}

/**
 * Returns the selected requirements in suite order. Throws a CannotRunError for an invalid pattern.
 */
export function selectRequirements(
  requirements: readonly Requirement[],
  selection: Selection,
): readonly Requirement[] {
  const matches = matcher(selection.filter);
  const skips = (selection.skip ?? []).map(matcher);
  return requirements
    .filter((each) => selection.smoke !== true || isBasic(each))
    .filter(({ profile }) => selection.profiles?.includes(profile) ?? true)
    .filter(({ id }) => selection.ids?.includes(id) ?? true)
    .filter(({ id, title }) => matches(id) || matches(title))
    .filter(({ id, title }) => !skips.some((skip) => skip(id) || skip(title)));
}

function matcher(filter: string | undefined): (text: string) => boolean {
  if (filter === undefined) return () => true;
  const ids = filter.split(",");
  if (ids.length > 1 && ids.every((id) => /^[A-Z]+-\d+$/.test(id)))
    return (text) => ids.includes(text);
  const source = /^\/(.+)\/([a-z]*)$/s.exec(filter);
  if (source === null) {
    const wanted = filter.toLowerCase();
    return (text) => text.toLowerCase().includes(wanted);
  }
  try {
    // Without g and y, which would carry state from one text to the next.
    const expression = new RegExp(source[1] ?? "", (source[2] ?? "").replace(/[gy]/g, ""));
    return (text) => expression.test(text);
  } catch (error) {
    throw new CannotRunError(`the pattern ${filter} is not a valid regular expression`, {
      cause: error,
    });
  }
}
