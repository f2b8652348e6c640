# What the target `lockbox` opens the runs for tests for: by name a command of the shell, and the files
# that it needs. A command finds in $OUT the folder to write to, in $FOLDER that of the runs for tests,
# in $TESTS their shards with faults and in $KNOWN those of training runs, in $CORES how many there are.
# A detector, for example:
#   command: build/bin/evaluate-detector --model=MODEL --data=$FOLDER/faults --split=test --out=$OUT
#   needs: [MODEL]

lockbox:
  # $KNOWN has the training runs of this corpus, one in `one_in`.
  known: corpus_varied
  one_in: 3
  boosting: {windows: 1200, trees: 100, leaves: 31} # $BOOSTING: windows of each run, and leaves of each tree
  evaluations:
    # The two default classifiers beside boosted trees.
    defaults:
      command: >-
        for model in vitals lstm-vitals; do
        build/bin/evaluate-detector --model=models/$model.ncm --split=test --replicates=0 --data=$FOLDER/faults
        --data=$FOLDER/degradations --out=$OUT/$model --scores=$OUT/$model.h5 || exit; done;
        $PYTHON -m workflow.lockbox.defaults $OUT "$BOOSTING" $KNOWN $TESTS
      needs: [models/vitals.ncm, models/lstm-vitals.ncm]

lockbox_smoke:
  known: corpus_smoke
  one_in: 1
  boosting: {windows: 300, trees: 10}
