/**
 * Seeds fast-check, so that a property that fails for rare values fails on every run or on none.
 */

import { configureGlobal } from "fast-check";

configureGlobal({ seed: Number(process.env["SEED"]) });
