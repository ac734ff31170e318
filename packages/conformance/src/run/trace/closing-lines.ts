/** The last lines of explanations that put a crash in doubt. Reports have no field for that. */

/** Ends an explanation whose lost write overlapped another. */
export const raceEnding = "so a race is a possible cause)";

/** Ends an explanation whose calls also went wrong in a store that was closed normally. */
export const noFaultLine = "(these calls alone show it, without the check's crash or fault)";
