# Data sets to learn from and to be judged on: scripts/workflow.sh corpus

import json

from workflow.corpus import plan as corpus_plan
from workflow.shared.settings import numbers_in, overlaid, sizes_of


configfile: "workflow/corpus/settings.yaml"
configfile: "workflow/generator/settings.yaml"


GENERATOR = numbers_in(config["generator"])
CORPORA = sizes_of(config, "corpus")
for corpus in ("corpus_varied", "corpus_more"):
    CORPORA[corpus] = numbers_in(overlaid(config["corpus"], config[corpus]))
CORPORA["corpus_varied"]["generator"] = GENERATOR
CORPORA["corpus_clusters"] = numbers_in(overlaid(CORPORA["corpus_varied"], config["corpus_clusters"]))
CORPUS_RUNS = {
    corpus: {run["name"]: run for run in corpus_plan.runs_of(settings)}
    for corpus, settings in CORPORA.items()
}
# For names_of_runs() and shards_of(): the runs that models are trained on and chosen by.
WITH_FAULTS = dict(splits=corpus_plan.OPEN_SPLITS, parts=["faults", "degradations"])


wildcard_constraints:
    corpus="|".join(CORPORA),
    run=r"(lockbox/)?[\w-]+/[\w-]+",


def names_of_runs(corpus, splits=corpus_plan.SPLITS, parts=corpus_plan.PARTS):
    return [name for name, run in CORPUS_RUNS[corpus].items() if run["split"] in splits and run["part"] in parts]


def shards_of(corpus, **which):
    return [f"results/{corpus}/{name}.h5" for name in names_of_runs(corpus, **which)]


def run_of(wildcards):
    return CORPUS_RUNS[wildcards.corpus][wildcards.run]


def attributes_of(run, observers=None):
    attributes = {key: run[key] for key in ("part", "family", "split", "seed", "duration_s")}
    return json.dumps(attributes | ({"observers": observers} if observers else {}))


def results_of_corpus(corpus):
    names = ["index.csv", "datasheet.json", "datasheet.md", "classes.png", "faults.png"]
    return shards_of(corpus) + [f"results/{corpus}/{name}" for name in names]


rule corpus:
    input:
        results_of_corpus("corpus"),


rule corpus_smoke:
    input:
        results_of_corpus("corpus_smoke"),


rule corpus_more:
    input:
        results_of_corpus("corpus_more"),


rule corpus_varied:
    input:
        results_of_corpus("corpus_varied"),


rule corpus_clusters:
    input:
        results_of_corpus("corpus_clusters"),


rule corpus_shard:
    input:
        radios=lambda wildcards: corpus_plan.radios_in(run_of(wildcards)["options"].split()),
        scripts=["workflow/corpus/pack.py", "workflow/shared/shard.py"],
    output:
        shard="results/{corpus}/{run}.h5",
    params:
        build=BUILD,
        options=lambda wildcards: run_of(wildcards)["options"].split(),
        attributes=lambda wildcards: attributes_of(run_of(wildcards), CORPORA[wildcards.corpus].get("observers")),
        thinning=lambda wildcards: CORPORA[wildcards.corpus]["thinning"],
    shell:
        "{sys.executable} -m workflow.corpus.make {output.shard} {params.thinning} {params.attributes:q}"
        " {params.build} {params.options:q}"


rule corpus_datasheet:
    input:
        shards=lambda wildcards: shards_of(wildcards.corpus),
    output:
        index="results/{corpus}/index.csv",
        json="results/{corpus}/datasheet.json",
        markdown="results/{corpus}/datasheet.md",
    params:
        build=BUILD,
        names=lambda wildcards: [f"{run}.h5" for run in CORPUS_RUNS[wildcards.corpus]],
        settings=lambda wildcards: CORPORA[wildcards.corpus],
        digest=lambda wildcards: corpus_plan.digest_of(CORPORA[wildcards.corpus]),
    script:
        "datasheet.py"


rule plot_corpus:
    input:
        sheet="results/{corpus}/datasheet.json",
    output:
        classes="results/{corpus}/classes.png",
        faults="results/{corpus}/faults.png",
    script:
        "plot.py"


# What the corpus is told by, once it is to stay as it is; doc/design/corpus.md says when to use these two.
FROZEN = "workflow/corpus/frozen.json"
FREEZE = "{sys.executable} -m workflow.corpus.freeze {params.frozen} {params.build} {threads} {params.settings:q}"


rule freeze:
    input:
        shards=shards_of("corpus", **WITH_FAULTS),
    threads: CORES
    params:
        build=BUILD,
        frozen=FROZEN,
        settings=json.dumps(CORPORA["corpus"]),
    resources:
        mem_mb=memory.of_runs,
    shell:
        f"{FREEZE} {{input.shards}}"


rule frozen:
    output:
        touch("results/corpus/frozen"),
    threads: CORES
    params:
        build=BUILD,
        frozen=FROZEN,
        settings=json.dumps(CORPORA["corpus"]),
        content=pathlib.Path(FROZEN).read_text() if os.path.exists(FROZEN) else "",
    resources:
        mem_mb=memory.of_runs,
    shell:
        FREEZE
