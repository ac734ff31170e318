/** Quotes text as one word for the shell of this platform. */

export { shellQuote } from "@engenho/sdk/internal";
