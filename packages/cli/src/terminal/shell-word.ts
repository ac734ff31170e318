/** Quotes text as one word for the shell of this platform. */

export { shellQuote as shellWord } from "@engenho/sdk/internal";
