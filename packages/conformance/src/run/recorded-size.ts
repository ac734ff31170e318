/** The size of a run, as reports and the file of `--failed` store it. */

import type { CheckOptions, CheckSettings } from "../stores/check-settings.ts";
import type { RunSettings } from "../verdict/report.ts";

/** Together with `full`, this describes the size. */
export type RecordedSize = Pick<RunSettings, "scenarioSeconds" | "quick">;

export function recordSize({ size, stressSeconds }: CheckSettings): RecordedSize {
  return {
    ...(stressSeconds !== undefined && { scenarioSeconds: stressSeconds }),
    ...(size === "quick" && { quick: true }),
  };
}

/** The options that select a recorded size again. */
export function sizeOptions(
  recorded: RecordedSize | undefined,
): Pick<CheckOptions, "quick" | "thoroughSeconds"> {
  // The budget of a quick run is recorded too, but as an option it would select a minimal run.
  if (recorded?.quick === true) return { quick: true };
  return { thoroughSeconds: recorded?.scenarioSeconds };
}
