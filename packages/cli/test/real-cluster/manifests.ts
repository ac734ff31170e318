/** Short manifests that a real cluster accepts. */

export function manifest(apiVersion: string, kind: string, metadata: string, rest = ""): string {
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { ${metadata} }\n${rest}\n---\n`;
}

export const namespace = (name: string): string => manifest("v1", "Namespace", `name: ${name}`);

export const configMap = (metadata: string, data = "a: b"): string =>
  manifest("v1", "ConfigMap", metadata, `data: { ${data} }`);

export function definition(kind: string, group: string, description = ""): string {
  const plural = `${kind.toLowerCase()}s`;
  const schema = `{ type: object, description: "${description}", x-kubernetes-preserve-unknown-fields: true }`;
  const spec = `spec:
  group: ${group}
  scope: Namespaced
  names: { kind: ${kind}, plural: ${plural} }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: ${schema} } }]`;
  return manifest(
    "apiextensions.k8s.io/v1",
    "CustomResourceDefinition",
    `name: ${plural}.${group}`,
    spec,
  );
}

export function deployment(container = "", replicas = "replicas: 1"): string {
  const spec = `spec:
  ${replicas}
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: web, ${container} }] } }`;
  return manifest("apps/v1", "Deployment", "name: web", spec);
}
