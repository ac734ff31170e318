/** Writes YAML in block style, such as `kubectl get -o yaml` prints it. */
import { type ManifestValue } from "../manifest-value.ts";
/**
 * Serializes a value as one YAML document. Keys keep their order and numbers keep their digits.
 * Multi-line strings become literal blocks, and strings that YAML 1.1 would misread are quoted.
 *
 * @throws BackendError `unsupported_format` for ill-formed Unicode, a number too large for a
 *   double, or output that is too deep or too long.
 */
export declare function writeYaml(value: ManifestValue): Uint8Array;
//# sourceMappingURL=write-yaml.d.ts.map