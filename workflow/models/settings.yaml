# The recipe, hash and credits of each model in models/. doc/design/models.md says how to make and ship them.

models:
  # Options of train-detector. `training` is for the profiles core and witness.
  vitals: --profile=vitals --causes=1 --all-windows=1 --onsets=1 --window=10 --max-class-weight=3 --least-scale=0.2
    --input-noise=0.05 --learning-rate=0.002 --observers=1 --weight-decay=0.1 --type=streaming --epochs=8 --dropout=0
    --family-weights=dense-faults:3,healthy:3,dense-on-radios:3,healthy-radios:6,dense-in-queues:3,healthy-pauses:3,noisy-disks:2,shifting:2,three-servers:2
  lstm-vitals: --profile=vitals --causes=1 --all-windows=1 --onsets=1 --window=10 --max-class-weight=3
    --least-scale=0.2 --input-noise=0.05 --learning-rate=0.002 --observers=1 --weight-decay=0.1
    --type=lstm-autoencoder --forecast-decides=1 --epochs=12 --windows-per-epoch=400000 --batch-size=128 --cosine=1
    --dropout=0.1 --reconstruction-weight=0.5
    --family-weights=dense-faults:3,healthy:3,dense-on-radios:3,healthy-radios:6,dense-in-queues:3,healthy-pauses:3,noisy-disks:2,shifting:2,three-servers:2
  training: --type=streaming --observers=2 --epochs=8 --learning-rate=0.002 --weight-decay=0.05
  lstm: --type=lstm-autoencoder --epochs=40 --windows-per-epoch=100000 --batch-size=128 --learning-rate=0.002
    --schedule-patience=2 --patience=20 --balanced=1
  # The cluster network that these models share, with the options of adapt-detector.
  cluster:
    of: [vitals, lstm-vitals]
    corpus: corpus_clusters
    training: --epochs=22 --input-noise=0.05
  # These replace the fitted rules of their classes. The fit scores single observers tick by tick. These rules
  # were chosen by the incidents of whole runs, on the networks of the acceptance, but with other seeds.
  chosen_rules:
    vitals:
      slow: {begin: 1.0, end: -0.25, memory: 4.0, threshold: 6.0}
      partitioned: {begin: 0.5, end: -1.5, memory: 2.0, threshold: 4.0}
    lstm-vitals:
      slow: {begin: 0.5, end: -0.25, memory: 4.0, threshold: 11.0}
      byzantine: {begin: 2.0, end: 0.0, memory: 4.0, threshold: 6.0}
      partitioned: {begin: 0.5, end: -1.0, memory: 2.0, threshold: 6.0}

  # Frozen models are trained on all of these, and scored on the first. The others use only the last,
  # since `corpus` has lies that look like loss.
  corpora: [corpus, corpus_varied]
  split: validation # that the cards speak of

  # A frozen model comes from that earlier version of the corpora. The target older_models trains it on today's.
  shipped:
    vitals: {sha256: e77867673789ff4304620078a60aea5f4bd467b56d78a6f693941ff46ed11cb4}
    lstm-vitals: {sha256: dab4a13641e3a608eeab2d5471941e9e19db5d2f7144aa191da4cf3b37e586bc}
    core: {sha256: 07dd0990e205748e4ff5c4edc8e97a301bf1a3255102ef44b848b37850175947, frozen: 5}
    witness: {sha256: 81778d7c9fcd43810521f7c30193922a882f28e90351beb35ed240dd7685c963, frozen: 5}
    lstm: {sha256: 5b775cb8caa861ff62434d21cbd256e5f8faff298177b1a819a086ef8221b08d, frozen: 7}

  # All models copy their forecast from this one, whose hash pins it.
  forecast:
    model: core
    recipe: >-
      `scripts/workflow.sh forecast` trains one like it, on synthetic networks and hosts and on recordings of mobile
      networks [1, 2]. Of three trainings, this one did best in an observer's first minute
      and on `examples/zookeeper-pauses.csv.gz`.
    credits:
      - "NUWiNS: [multi-carrier dataset](https://github.com/NUWiNS/pam2025-multi-carrier-dataset), pings of two drives in 2023, CC0 1.0."
      - "CICV5G: X. Zhang, L. Xiong, P. Zhang, H. Feng, J. Huang, X. Wang, M. Tian: [5G communication delay dataset for cloud-based vehicle planning and control](https://github.com/zxr805/CICV5G), Zenodo 2025, doi 10.5281/zenodo.17475688, CC BY 4.0."

models_smoke:
  corpora: [corpus_smoke]
  cluster: {corpus: corpus_smoke, training: --epochs=2}
  training: --type=streaming --epochs=1 --hidden=8
  lstm: --type=lstm-autoencoder --epochs=2 --windows-per-epoch=1000 --hidden=8
  vitals: --profile=vitals --causes=1 --all-windows=1 --type=streaming --epochs=1 --hidden=8
  lstm-vitals: --profile=vitals --causes=1 --forecast-decides=1 --window=10 --cosine=1 --input-noise=0.2
    --epochs=2 --windows-per-epoch=1000 --hidden=8
