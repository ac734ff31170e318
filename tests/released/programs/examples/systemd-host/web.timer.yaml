apiVersion: systemd.engenho.dev/v1
kind: Timer
metadata: { name: web, namespace: example }
spec:
  Unit: { Description: Starts the web server now and a minute after it has ended }
  Timer: { OnActiveSec: 0, OnUnitInactiveSec: 1min, AccuracySec: 100ms }
  Install: { WantedBy: timers.target }
