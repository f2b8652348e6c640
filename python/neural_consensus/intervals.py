"""How sure a measured figure is: intervals of 95 %."""

import numpy as np
from scipy import special

SEED = 1  # of the bootstrap


def wilson(hits, total):
    """Of a share that was measured as `hits` of `total` (Wilson, 1927)."""
    if total == 0:
        return 0.0, 1.0
    from scipy import stats  # it takes much longer to load than scipy.special

    interval = stats.binomtest(int(hits), int(total)).proportion_ci(method="wilson")
    return float(interval.low), float(interval.high)


def paired_interval(only_first: float, only_second: float, total: float) -> tuple[float, float]:
    """Of the difference of two shares of the same events, from those that only one of them counts. Each side
    gets one more such event, or the normal approximation would fail for small counts."""
    difference = (only_first - only_second) / (total + 2)
    variance = ((only_first + only_second + 2) / (total + 2) - difference ** 2) / (total + 2)
    half = special.ndtri(0.975) * np.sqrt(variance)
    return float(difference - half), float(difference + half)


def draws_of(runs, replicates):
    """How often each run is drawn, a row for each replicate of the bootstrap."""
    return np.random.default_rng(SEED).multinomial(runs, np.full(runs, 1 / runs), size=replicates)


def ratio_interval(numerators, denominators, draws):
    """Of a ratio of sums over runs, by the percentiles of their draws; nothing from a single run."""
    if draws.shape[1] < 2:
        return float("nan"), float("nan")
    below = draws @ np.asarray(denominators, float)
    ratios = (draws @ np.asarray(numerators, float))[below > 0] / below[below > 0]
    if not len(ratios):
        return float("nan"), float("nan")
    low, high = np.percentile(ratios, [2.5, 97.5])
    return float(low), float(high)


def upper_rate(mistakes, hours):
    """The rate that so few mistakes rule out at 95 %, were they Poisson: 3 / hours without any."""
    return float(special.gammaincinv(mistakes + 1, 0.95) / hours)


def rate_interval(count, hours):
    """Of a rate of events that come independently, by the exact limits for a Poisson count."""
    low = special.gammaincinv(count, 0.025) if count else 0.0
    return float(low / hours), float(special.gammaincinv(count + 1, 0.975) / hours)


def clustered_rate_interval(count: float, squares: float, hours: float, size: float) -> tuple[float, float]:
    """Of a rate of errors that come in independent clusters, by the gamma method of Fay and Feuer (1997).
    `squares` is the sum of the clusters' squared sizes. The upper end allows for one more cluster: a typical
    one of those seen, and at least one of this `size`."""
    def quantile(share: float, mean: float, variance: float) -> float:
        return float(special.gammaincinv(mean ** 2 / variance, share) * (variance / mean)) / hours

    if count == 0:
        return 0.0, quantile(0.975, size, size ** 2)
    squares = max(squares, count)
    unseen = max(size, squares / count)
    return quantile(0.025, count, squares), quantile(0.975, count + unseen, squares + unseen ** 2)


def mean_interval(values):
    """Of a mean over independent runs, by Student's t; nothing from a single run."""
    values = np.asarray(values, float)
    if len(values) < 2:
        return float("nan"), float("nan")
    half = special.stdtrit(len(values) - 1, 0.975) * values.std(ddof=1) / np.sqrt(len(values))
    return float(values.mean() - half), float(values.mean() + half)


def jackknife_interval(parts: np.ndarray, wholes: np.ndarray) -> tuple[float, float, float]:
    """The mean over the columns of sum(parts) / sum(wholes), and its t-interval from leaving out each row."""
    runs, value = len(parts), float(np.mean(parts.sum(axis=0) / wholes.sum(axis=0)))
    with np.errstate(invalid="ignore", divide="ignore"):
        without = np.mean((parts.sum(axis=0) - parts) / (wholes.sum(axis=0) - wholes), axis=1)
    return value, *(value + np.array(mean_interval((runs - 1) * (without - without.mean()))))
