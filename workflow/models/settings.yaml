# The recipe, hash and credits of each model in models/. doc/design/models.md says how to make and ship them.

models:
  # Options of train-detector. `training` is for the profiles core and witness.
  vitals: &vitals --profile=vitals --causes=1 --all-windows=1 --window=10 --max-class-weight=3 --least-scale=1
    --input-noise=0.2 --learning-rate=0.003 --type=streaming --observers=2 --epochs=6 --dropout=0
    --weight-decay=0.1
  vitals-narrow: *vitals
  lstm-vitals: --profile=vitals --causes=1 --all-windows=1 --window=10 --max-class-weight=3 --least-scale=1
    --input-noise=0.2 --learning-rate=0.003 --type=lstm-autoencoder --forecast-decides=1 --observers=2
    --epochs=16 --windows-per-epoch=200000 --batch-size=128 --cosine=1 --dropout=0.1 --weight-decay=0.15
    --reconstruction-weight=0.5
  training: --type=streaming --observers=2 --epochs=8 --learning-rate=0.002 --weight-decay=0.05
  lstm: --type=lstm-autoencoder --epochs=40 --windows-per-epoch=100000 --batch-size=128 --learning-rate=0.002
    --schedule-patience=2 --patience=20 --balanced=1
  report_prices: {vitals: 0.02, lstm-vitals: 0.02} # of evaluate-detector, which fits their report rules
  # By model and class, rules that replace the fitted ones, in the form of models/vitals-rules.json. The fit
  # scores single observers tick by tick, so try others on the incidents of whole runs.
  chosen_rules: {}

  # Frozen models are trained on all of these, and scored on the first. The others use only the last,
  # since `corpus` has lies that look like loss.
  corpora: [corpus, corpus_varied]
  split: validation # that the cards speak of

  # A frozen model comes from that earlier version of the corpora. The target older_models trains it on today's.
  shipped:
    vitals: {sha256: edc8cb1d7828915907bcb9ae27441d8df99336e3afc5e64b2fc10286983bbd55}
    lstm-vitals: {sha256: 79ab6b904e4d5e213ce8e6728a1fd653bd37160fa7548293abebd3deb948c82f}
    core: {sha256: 07dd0990e205748e4ff5c4edc8e97a301bf1a3255102ef44b848b37850175947, frozen: 5}
    witness: {sha256: 81778d7c9fcd43810521f7c30193922a882f28e90351beb35ed240dd7685c963, frozen: 5}
    lstm: {sha256: 5b775cb8caa861ff62434d21cbd256e5f8faff298177b1a819a086ef8221b08d, frozen: 7}
    # The predecessor of vitals, from version 10 of corpus_varied. No target trains it.
    vitals-narrow: {sha256: a6498dd8bd83829ffd098214d0af68239c3606db010ccffbb166609f1cafb34c}

  # All models copy their forecast from this one, whose hash pins it.
  forecast:
    model: core
    recipe: >-
      `scripts/workflow.sh forecast` trains one like it, on synthetic networks and hosts and on recordings of mobile
      networks [1, 2]. The shipped one was the best of three seeds in its last stage, in the first minute
      and on `examples/zookeeper-pauses.csv.gz`.
    credits:
      - "NUWiNS: [multi-carrier dataset](https://github.com/NUWiNS/pam2025-multi-carrier-dataset), pings of two drives in 2023, CC0 1.0."
      - "CICV5G: X. Zhang, L. Xiong, P. Zhang, H. Feng, J. Huang, X. Wang, M. Tian: [5G communication delay dataset for cloud-based vehicle planning and control](https://github.com/zxr805/CICV5G), Zenodo 2025, doi 10.5281/zenodo.17475688, CC BY 4.0."

models_smoke:
  corpora: [corpus_smoke]
  training: --type=streaming --epochs=1 --hidden=8
  lstm: --type=lstm-autoencoder --epochs=2 --windows-per-epoch=1000 --hidden=8
  vitals: --profile=vitals --causes=1 --all-windows=1 --type=streaming --epochs=1 --hidden=8
  lstm-vitals: --profile=vitals --causes=1 --forecast-decides=1 --window=10 --cosine=1 --input-noise=0.2
    --epochs=2 --windows-per-epoch=1000 --hidden=8
