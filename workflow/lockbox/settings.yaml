# What the target `lockbox` opens the runs for tests for: by name a command of the shell, and the files
# that it needs. A command finds in $OUT the folder to write to, in $FOLDER that of the runs for tests,
# in $TESTS their shards with faults and in $KNOWN those of all other runs, in $CORES how many there are.
# A detector, for example:
#   command: build/bin/evaluate-detector --model=MODEL --data=$FOLDER/faults --split=test --out=$OUT
#   needs: [MODEL]

lockbox:
  evaluations:
    # What the shipped detectors name and foresee, as the targets `classification` and `prediction` ask it.
    classes:
      command: >-
        for profile in core witness vitals; do
        build/bin/evaluate-detector --model=models/$profile.ncm --split=test --replicates=0 --data=$FOLDER/faults
        --data=$FOLDER/degradations --out=$OUT/$profile --scores=$OUT/$profile.h5 || exit; done;
        $PYTHON -m workflow.classes.classification $OUT test $CORES "$OBSERVATION" $KNOWN $TESTS &&
        $PYTHON -m workflow.classes.prediction $OUT 24 $OUT
      needs: [models/core.ncm, models/witness.ncm, models/vitals.ncm]
    # The two default classifiers beside boosted trees. With `known`, $KNOWN has only training runs of that
    # corpus, one in `one_in`. The study unseen_pauses takes its runs from the same third.
    defaults:
      known: corpus_varied
      one_in: 3
      command: >-
        for model in vitals lstm-vitals; do
        build/bin/evaluate-detector --model=models/$model.ncm --split=test --replicates=0 --data=$FOLDER/faults
        --data=$FOLDER/degradations --out=$OUT/$model --scores=$OUT/$model.h5 || exit; done;
        $PYTHON -m workflow.lockbox.defaults $OUT "$OBSERVATION" $KNOWN $TESTS
      needs: [models/vitals.ncm, models/lstm-vitals.ncm]

lockbox_smoke:
  evaluations:
    defaults: {known: corpus_smoke, one_in: 1}
