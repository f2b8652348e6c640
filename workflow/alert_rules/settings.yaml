# Tunes the alert rules on the models' validation runs: scripts/workflow.sh alert_rules

alert_rules:
  corpus: corpus_varied
  # Runs on the IP stack take too long. Noisy hosts would force thresholds that miss the faults of all others.
  left_out: --error-model|--transport=tcp|--topology=(csma|leaf-spine|wifi)|HostVitals::Noise=[1-9]
  model: neural # the rules may have as many baseless incidents as this detector
  factors: [0.85, 1.2, 1.7, 2.4] # of a cause's thresholds
  holds_s: [0, 1.2, 4.2]         # hosts take their readings once a second
  keeps_s: [0, 1.2, 4.2]         # Prometheus' keep_firing_for

alert_rules_smoke:
  corpus: corpus_smoke
  factors: [0.5, 2]
  holds_s: [1.2]
  keeps_s: [1.2]
