/** WATCH: which resources a watch is about, and what its bodies are written in. */

import { Fixtures } from "../../harness/fixtures.ts";
import {
  alike,
  everyFormat,
  fill,
  follow,
  namesakes,
  scripted,
  shorten,
  translate,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { takesAnything } from "../takes-anything.ts";
import { watchMust } from "./must.ts";

export const watchScopeRequirements: readonly Requirement[] = [
  watchMust({
    id: "WATCH-007",
    title:
      "Bodies come in the format that the watch asks for, in the initial state, in live events and in `deleted`.",
    why: "A reader that asked for JSON parses every event as JSON.",
    fix: "Render in one function for replay, live events and deletions; the last is forgotten most.",
    check: scripted(everyFormat("watches"), translate),
    appliesTo: (...setup) => new Fixtures(...setup).kindIn("yaml", "json") !== undefined,
  }),
  watchMust({
    id: "WATCH-008",
    title:
      "A resource that has no rendering in the watched format comes in the format that it is in, and `format` says so.",
    why: "An event that is left out because it cannot be translated is a gap.",
    fix: "Fall back to the format that the resource is in, and set the event's `format` to it.",
    check: scripted(everyFormat("watches")),
    appliesTo: (...setup) => takesAnything(setup, "native") && setup[0].formats.length > 1,
  }),
  watchMust({
    id: "WATCH-009",
    title:
      "A watch of a kind and a namespace delivers nothing of another kind or another namespace, however alike their names are.",
    why: "A watcher of one tenant must not see another's.",
    fix: "Compare kind and namespace for equality, not by prefix or pattern.",
    check: scripted(fill, follow, [alike("namespace"), 15], [alike("kind"), 15], shorten),
  }),
  watchMust({
    id: "WATCH-010",
    title:
      "A watch without a namespace delivers every namespace's resources and the cluster-scoped ones.",
    why: "A cluster-wide controller that misses cluster-scoped resources does half its work.",
    fix: 'Treat a missing namespace in the watch as "any, and none", in the replay and in live events alike.',
    check: scripted(fill, follow, namesakes),
  }),
];
