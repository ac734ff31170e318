apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: backups.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Backup, plural: backups }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Keep, type: integer, jsonPath: .spec.keep }
        - { name: Phase, type: string, jsonPath: .status.phase, priority: 1 }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [source]
              properties:
                source: { type: string, description: What is saved., pattern: "^[a-z]+$" }
                keep: { type: integer, default: 7, minimum: 1 }
                mode: { type: string, enum: [full, incremental] }
            status:
              type: object
              properties:
                phase: { type: string }
