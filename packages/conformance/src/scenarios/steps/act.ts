/** What a step of a life is. */

import type { Life } from "../life.ts";
import type { Random } from "../random.ts";

/**
 * Does something to a store, tells it in the story and fails if the store answers otherwise than it has to. `size` says how
 * many of something there are: a life that goes wrong is tried with fewer.
 */
export type Act = (life: Life, random: Random, size: number) => Promise<void>;
