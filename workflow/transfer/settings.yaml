# What the target `transfer` asks: how good a detector is in networks that it never learnt from, and
# what it gains from recordings of them.

transfer:
  profiles: [witness]
  # Families that a model does not learn from; alike ones together. `anything` is always learnt from,
  # `leaf-spine` and `wifi` have too few runs for validation to be asked.
  left_out: [lan+large, multi-az, wan, internet, starlink, lte, shifting]
  # What is then known of the family's runs for training, as options of adapt-detector.
  known:
    unlabelled: --known=nothing
    5-episodes: --known=labels --episodes=5 --epochs=3
    20-episodes: --known=labels --episodes=20 --epochs=3

  # Ten healthy minutes without a label change no class, but how often alarms are false: how the shipped
  # detectors keep a promise in networks far from those that they learnt from, before and after.
  healthy:
    options: --nodes=5 --profile=vitals
    conditions:
      lan, jitter 20 ms: --topology=lan --jitter=20ms
      lan, jitter 50 ms: --topology=lan --jitter=50ms
      wan, jitter 50 ms: --topology=wan --jitter=50ms
      lan, load 200/s, shifting: --topology=lan --request-rate=200 --load-shift=30s
    first_seed: 7000000 # of the recordings; the runs that are judged have the next
    record_s: 600
    judge_s: 1200
    warmup_s: 40
    false_alarms: [1, 10] # promised, per hour of a node

transfer_smoke:
  left_out: [lan]
  healthy: {conditions: {"lan, load 200/s, shifting": null}, record_s: 60, judge_s: 60}
