# The settings of the research plan (doc/results/plan.md):
#
#   scripts/workflow.sh plan                            with this file
#   scripts/workflow.sh plan --configfile larger.yaml   with a changed copy, or with some of its keys
#
# A second call repeats only the steps whose settings have changed.

neural_detector:
  window_size: 20 # observations of a peer, one every 100 ms
  encoder: # of the LSTM autoencoder; its decoder is as large
    hidden_size: 64 # also of the streaming network
    latent_size: 32
    num_layers: 2
  classifier:
    hidden_sizes: [64, 32]
    num_classes: 6 # healthy, pre-failure, crashed, byzantine, partitioned, slow
  training: # of the LSTM
    epochs: 100 # at most
    learning_rate: 0.001
    batch_size: 128
    windows_per_epoch: 5000 # drawn at random, equally many of each class
    patience: 25 # epochs without a better validation loss, after which the training ends
  streaming_training: # each epoch goes through all runs
    epochs: 8
    learning_rate: 0.002
  transfer:
    epochs: 5 # with the encoder frozen, and as many again with all weights at a tenth of the rate
    learning_rate: 0.005
    streaming_learning_rate: 0.01
  threshold: 0.5 # a peer is suspected from this probability of `crashed` or `partitioned` on

plan:
  # Of lan, multi-az, wan, internet, starlink, lte and shifting.
  networks: {training: lan, other: internet}
  first_seed: 80000000 # of the simulations
  training_seed: 1 # of initial weights, dropout and the choice of validation runs
  options: --nodes=5 # of consensus-scenario, for all runs

  # Runs with labels, to learn from and to classify.
  faults: --random-faults --fault-gap=4s
  run_s: 200
  runs:
    train: 40 # in the network of the training; 15 % of them serve for validation
    test: 10 # in each network
    few: 6 # in the other network, to adapt to
    healthy: 2 # likewise, without faults and without labels

  # Presets of compare. Nothing counts before `warmup_s`, in which detectors learn their network.
  detection_speed: {warmup_s: 600, healthy_s: 300, healthy_runs: 3, fault_runs: 3} # the larger counts for both
  false_positives: {warmup_s: 600, healthy_s: 200, runs: 1, jitter: [5ms, 20ms, 50ms]}
  end_to_end: {warmup_s: 600, runs: 4}
