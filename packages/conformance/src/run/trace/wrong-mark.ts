/** Ends the line of the call that a failure is about. The page highlights such lines. */
export const wrongMark = "← wrong";
