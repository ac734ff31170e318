/** Quotes the body of a procedure or block. */

/** A body contains the schema's name, and perhaps another body. Neither must be able to end it. */
export function dollarQuoted(body: string): string {
  let tag = "body";
  while (body.includes(`$${tag}`)) tag += "_";
  return `$${tag}$${body}$${tag}$`;
}
