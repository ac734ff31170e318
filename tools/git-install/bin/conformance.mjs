#!/usr/bin/env node
import { launch } from "../launch.mjs";

await launch("conformance", "conformance/dist/cli/bin.js");
