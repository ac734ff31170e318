/** Reads label selectors as Kubernetes writes them. */
/** Whether labels match; `label` gives the value of a key, or undefined where there is none. */
export type LabelSelector = (label: (key: string) => string | undefined) => boolean;
/**
 * Reads terms between commas, all of which must hold: `app=web`, `app!=web`, `app in (web, api)`, `app notin (web)`, `app`,
 * `!app`, `replicas>2`, `replicas<2`. An empty text matches everything.
 *
 * @throws TypeError naming the term that cannot be read.
 */
export declare function parseLabelSelector(text: string): LabelSelector;
//# sourceMappingURL=label-selector.d.ts.map