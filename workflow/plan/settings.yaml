# The target `plan` has its settings in configs/default.yaml. These changes to them check in a minute or two that
# every step works, and are far too small to learn from.

plan_smoke:
  neural_detector:
    encoder: {hidden_size: 8, latent_size: 4, num_layers: 1}
    training: {epochs: 2, windows_per_epoch: 1000}
    streaming_training: {epochs: 1}
    transfer: {epochs: 1}
  plan:
    run_s: 40
    runs: {train: 3, test: 2, few: 2, healthy: 1}
    detection_speed: {warmup_s: 10, healthy_s: 10, healthy_runs: 1, fault_runs: 1}
    false_positives: {warmup_s: 10, healthy_s: 10, jitter: [20ms]}
    end_to_end: {warmup_s: 6, runs: 1}
