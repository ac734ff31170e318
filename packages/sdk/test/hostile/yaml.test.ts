/** Fuzzes YAML: each input is read correctly or rejected with a typed error. */

import { yamlFamily } from "./families/yaml.ts";
import { testFamily } from "./fuzz-test.ts";

testFamily(yamlFamily);
