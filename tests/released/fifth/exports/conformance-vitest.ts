export {
  conformance,
  type ConformanceOptions,
} from "@engenho/conformance/vitest";
