/** References that simple storage schemes lose, confuse or let out of their place. */

/** Well-formed names, each of which must come back exactly; none of them may meet another. */
export const weirdNames: readonly string[] = [
  // Patterns of SQL, globs and regular expressions, and what they match. The first eight are watched.
  ..."a a_b a% a* a.b a/b A * axb ab as a?b ? [a] $&".split(" "),
  // Escapes, quotes and separators.
  ..."a%2Fb a%2fb a%20b % %% %00 a+b a#b a&b=c a:b a\\b a,b a|b a;b a'b a\"b $HOME `id`".split(" "),
  ...["a b", " a", "a ", "a\nb", "a\n", "a\tb", "\u0001", "\u007f", "\u2028", "\ufeffa"],
  // Paths, and the files that a store keeps beside its resources.
  ..."a. a..b .a . ... a/ /a a//b - --help ~ a~ CON nul _cluster _meta.json _default".split(" "),
  ..."a.envelope a.envelope.tmp a.json a.tmp a.bak a.lock a.1".split(" "),
  // Words and numbers of a language.
  ..."__proto__ constructor toString hasOwnProperty null undefined default true".split(" "),
  ..."0 1 01 1.0 1e3 1000".split(" "),
  // What collations fold or order otherwise, and the ends of ranges of keys.
  ..."web web-1 web-10 a- a-b aa Z _ e \u00e9 e\u0301 \ufb00 ff \u00df ss".split(" "),
  ...["\uff5e", "\u{1f600}", "\uffff", "\u{10ffff}"],
  ...["a", "\u{1f600}", "%"].map((letter) => letter.repeat(253)),
];

/** Texts that no field of a reference may be, with what is wrong. */
export const invalidFields: readonly {
  readonly value: string;
  readonly wrong: string;
  readonly isTraversal?: true;
}[] = [
  { value: "", wrong: "empty" },
  { value: "a".repeat(254), wrong: "254 characters" },
  { value: "\u{1f600}".repeat(254), wrong: "254 code points" },
  { value: "a\0b", wrong: "NUL" },
  { value: "\ud800", wrong: "a lone surrogate" },
  { value: "a\udc00b", wrong: "a lone surrogate" },
  { value: "..", wrong: "a traversal", isTraversal: true },
  { value: "../../etc/passwd", wrong: "a traversal", isTraversal: true },
  { value: "a/../b", wrong: "a traversal", isTraversal: true },
  { value: "a/..", wrong: "a traversal", isTraversal: true },
  { value: "..\\a", wrong: "a traversal", isTraversal: true },
  { value: "a\\..\\b", wrong: "a traversal", isTraversal: true },
];
