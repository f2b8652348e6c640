# The detectors that the project ships, one for each profile and the LSTM: scripts/workflow.sh models

models:
  corpora: [corpus, corpus_varied] # to learn from; the first also judges
  training: --type=streaming --observers=2 --epochs=8 --learning-rate=0.002 --weight-decay=0.05
  # With the sizes that train-detector and configs/default.yaml have.
  lstm: --type=lstm-autoencoder --epochs=40 --windows-per-epoch=100000 --batch-size=128 --learning-rate=0.002
    --schedule-patience=2 --patience=20 --balanced=1
  split: validation # that the cards speak of

models_smoke:
  corpora: [corpus_smoke]
  training: --type=streaming --epochs=1 --hidden=8
  lstm: --type=lstm-autoencoder --epochs=2 --windows-per-epoch=1000 --hidden=8
