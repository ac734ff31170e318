/**
 * Runs abstract-level's suite on memory-level, both from the working directory. Plain JavaScript,
 * so that stripping types is not measured.
 */

import { createRequire } from "node:module";

const requireThere = createRequire(`${process.cwd()}/`);
const { MemoryLevel } = requireThere("memory-level");

if (process.argv.includes("--count")) countCalls();

requireThere("abstract-level/test")({
  test: requireThere("tape"),
  factory: (/** @type {object} */ options) => new MemoryLevel(options),
});

/**
 * Counts the calls of public methods, except those that another one makes at once. An iterator
 * counts once, whatever its steps, as a watch does in our suite.
 */
function countCalls() {
  const level = requireThere("abstract-level");
  const classes = [level.AbstractLevel.prototype, level.AbstractChainedBatch.prototype];
  const verbs = /^(?:open|close|get.*|has.*|put|del|batch|clear|iterator|keys|values|write)$/;
  let calls = 0;
  let depth = 0;
  for (const prototype of classes) {
    for (const name of Object.getOwnPropertyNames(prototype).filter((one) => verbs.test(one))) {
      prototype[name] = new Proxy(prototype[name], {
        apply(method, self, args) {
          if (depth++ === 0) calls++;
          try {
            return Reflect.apply(method, self, args);
          } finally {
            depth--;
          }
        },
      });
    }
  }
  process.on("exit", () => console.error(`calls ${calls}`));
}
