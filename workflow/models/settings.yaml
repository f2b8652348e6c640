# The detectors that the project ships, one for each profile and two LSTMs: scripts/workflow.sh models

models:
  corpora: [corpus, corpus_varied] # to learn from; the first also judges
  # For each profile that has no line of its own.
  training: --type=streaming --observers=2 --epochs=8 --learning-rate=0.002 --weight-decay=0.05
  # With the sizes that train-detector and configs/default.yaml have.
  lstm: --type=lstm-autoencoder --epochs=40 --windows-per-epoch=100000 --batch-size=128 --learning-rate=0.002
    --schedule-patience=2 --patience=20 --balanced=1
  vitals: --profile=vitals --causes=1 --all-windows=1 --window=10 --max-class-weight=3 --least-scale=1
    --input-noise=0.2 --learning-rate=0.003 --type=streaming --observers=2 --epochs=7 --dropout=0
    --weight-decay=0.1 --report-rules=models/vitals-rules.json
  lstm-vitals: --profile=vitals --causes=1 --all-windows=1 --window=10 --max-class-weight=3 --least-scale=1
    --input-noise=0.2 --learning-rate=0.003 --type=lstm-autoencoder --forecast-decides=1 --observers=1
    --epochs=12 --windows-per-epoch=200000 --batch-size=128 --cosine=1 --dropout=0.1 --weight-decay=0.15
    --reconstruction-weight=0.5 --report-rules=models/lstm-vitals-rules.json
  split: validation # that the cards speak of

models_smoke:
  corpora: [corpus_smoke]
  training: --type=streaming --epochs=1 --hidden=8
  lstm: --type=lstm-autoencoder --epochs=2 --windows-per-epoch=1000 --hidden=8
  vitals: --profile=vitals --causes=1 --all-windows=1 --type=streaming --epochs=1 --hidden=8
    --report-rules=models/vitals-rules.json
  lstm-vitals: --profile=vitals --causes=1 --forecast-decides=1 --window=10 --cosine=1 --input-noise=0.2
    --epochs=2 --windows-per-epoch=1000 --hidden=8
