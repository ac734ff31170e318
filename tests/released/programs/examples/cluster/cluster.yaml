faces:
  - name: shop
    protocol: kubernetes
    port: 8001
    manifests: ./shop
    store:
      routes:
        - kinds: [Event]
          store: "memory:"
        - kinds: [Secret]
          store: ./data/secrets
      otherwise: ./data/shop

  - name: batch
    protocol: nomad
    manifests: ./jobs
    # With nomad://127.0.0.1:4646 here, Nomad runs the jobs.
    store: ./data/batch
