/**
 * Mistakes from public bug reports. Each is reproduced in the driver of the key-value server, and
 * has the effect that its report describes.
 */

import type { Mutant } from "../mutant.ts";
import { followingMutants } from "./following.ts";
import { keyAndValueMutants } from "./keys-and-values.ts";
import { loadingMutants } from "./loading.ts";
import { writingMutants } from "./writing.ts";

export const reportedMutants: readonly Mutant[] = [
  ...keyAndValueMutants,
  ...loadingMutants,
  ...writingMutants,
  ...followingMutants,
];
