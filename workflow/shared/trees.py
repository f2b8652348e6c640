"""Gradient-boosted trees on sampled windows of the corpus."""

import numpy as np
from joblib import Parallel, delayed
from xgboost import XGBClassifier, XGBRegressor


class Judge:
    """Answers questions, each by a tree of its own: from what is learnt and on what it is asked (rows), and
    what the truth is."""

    def __init__(self, windows, settings):
        self.windows, self.settings = windows, settings

    def answers(self, questions):
        """By the name of the question: an array with an entry for each window that was asked for."""
        found = Parallel()(delayed(self.answer)(*question) for question in questions.values())
        return dict(zip(questions, found))

    def answer(self, taught, asked, truth):
        """The class, or of what is a chance that chance."""
        result = np.zeros(len(truth))
        classes, codes = (None, truth) if truth.dtype == float else np.unique(truth, return_inverse=True)
        if not asked.any() or len(np.unique(codes[taught])) < 2:
            return result
        settings = dict(
            n_estimators=self.settings["trees"], max_leaves=self.settings["leaves"], grow_policy="lossguide", max_depth=0,
            learning_rate=0.1, subsample=0.7, colsample_bynode=0.3, tree_method="hist", n_jobs=1, random_state=1,
        )
        weight = self.windows.weight[taught]
        if classes is None:
            # What tells of crashes is rare and far out, where few of the bins are.
            tree, weight = XGBRegressor(objective="reg:logistic", max_bin=256, **settings), weight / weight.mean()
        else:
            kept, codes[taught] = np.unique(codes[taught], return_inverse=True)
            classes, tree = classes[kept], XGBClassifier(reg_lambda=5, min_child_weight=20, max_bin=63, **settings)
        tree.fit(self.windows.x[taught], codes[taught], sample_weight=weight)
        answer = tree.predict(self.windows.x[asked])
        result[asked] = answer if classes is None else classes[answer]
        return result
