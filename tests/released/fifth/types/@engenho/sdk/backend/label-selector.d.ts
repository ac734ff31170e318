/** Parses Kubernetes label selectors. */
/** Tests a set of labels. `label` returns the value of a key, or undefined if it is not set. */
export type LabelSelector = (label: (key: string) => string | undefined) => boolean;
/**
 * Parses comma-separated terms, all of which must match: `app=web`, `app!=web`, `app in (web,
 * api)`, `app notin (web)`, `app`, `!app`, `replicas>2`, `replicas<2`. An empty selector matches
 * everything.
 *
 * @throws TypeError naming the invalid term.
 */
export declare function parseLabelSelector(text: string): LabelSelector;
//# sourceMappingURL=label-selector.d.ts.map