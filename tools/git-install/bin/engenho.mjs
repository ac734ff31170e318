#!/usr/bin/env node
import { launch } from "../launch.mjs";

await launch("engenho", "cli/dist/bin.js");
