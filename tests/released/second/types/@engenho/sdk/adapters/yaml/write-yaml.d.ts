/** Writes YAML in block style, such as `kubectl get -o yaml` prints it. */
import { type ManifestValue } from "../manifest-value.ts";
/**
 * A value as one YAML document. Keys keep their order, numbers their digits; strings of several lines
 * become literal blocks, and what YAML 1.1 would read otherwise is quoted.
 *
 * @throws BackendError `unsupported_format` for ill-formed Unicode, a number beyond what a double can hold, nesting or
 * length past the bounds.
 */
export declare function writeYaml(value: ManifestValue): Uint8Array;
//# sourceMappingURL=write-yaml.d.ts.map