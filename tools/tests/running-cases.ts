/** Knows which cases of fast-check have begun and not ended. */

import { performance } from "node:perf_hooks";
import {
  installGlobalPlugin,
  type PluginInstance,
  PreconditionFailure,
  stringify,
} from "fast-check";

interface Case {
  /** For fast-check's option `path`, to start at this case, or at the one that it shrinks. */
  readonly path: number;
  readonly input: unknown;
  readonly began: number;
  /** The error of the case that fast-check is shrinking, which a timeout would otherwise hide. */
  readonly shrinks: string | undefined;
}

const running = new Set<Case>();

// Vitest loads a set-up file again for each test file, but this module only once in a process.
installGlobalPlugin((): PluginInstance<unknown> => {
  let path = -1;
  let shrinks: string | undefined;
  return {
    decorateRun: (run) => (input, context) => {
      if (shrinks === undefined) path++;
      const current = { path, input, began: performance.now(), shrinks };
      const result = run(input, context);
      // No timeout can interrupt a synchronous case.
      if (!(result instanceof Promise)) return result;
      running.add(current);
      return result.then((failure) => {
        running.delete(current);
        if (failure && !PreconditionFailure.isFailure(failure))
          shrinks ??= stringify(failure.error);
        return failure;
      });
    },
  };
});

/** A case that has run for most of its test's time is stuck. Otherwise the test is only slow. */
export function describeCasesSince(testBegan: number): readonly string[] {
  return [...running]
    .filter(({ began }) => began >= testBegan)
    .flatMap(({ path, input, began, shrinks }) => [
      `The case { path: "${path}" } had run for ${Math.round(performance.now() - began)} ms.`,
      ...(shrinks === undefined ? [] : [`It had failed with ${shrinks}, and was being shrunk.`]),
      `Input: ${stringify(input)}`,
    ]);
}
