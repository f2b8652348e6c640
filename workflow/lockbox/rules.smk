# The only door to the runs for tests: scripts/workflow.sh lockbox
# Each evaluation leaves a line in openings.csv; see doc/design/corpus.md. With lockbox_smoke, on the small
# corpus, the line is among the results.

from workflow.shared.shard import sha256_of


configfile: "workflow/lockbox/settings.yaml"


LOCKBOXES = sizes_of(config, "lockbox")


wildcard_constraints:
    lockbox="|".join(LOCKBOXES),
    evaluation=r"[\w-]+",


def openings_of(lockbox):
    return [f"results/{lockbox}/{name}/opening.csv" for name in LOCKBOXES[lockbox]["evaluations"]]


def corpus_of_lockbox(wildcards):
    return wildcards.lockbox.replace("lockbox", "corpus")


def evaluation_of(wildcards):
    return LOCKBOXES[wildcards.lockbox]["evaluations"][wildcards.evaluation]


def shards_known_to(wildcards):
    settings = LOCKBOXES[wildcards.lockbox]
    return shards_of(settings["known"], **WITH_FAULTS | {"splits": ["train"]})[::settings["one_in"]]


rule lockbox:
    input:
        openings_of("lockbox"),


rule lockbox_defaults:
    input:
        "results/lockbox/defaults/opening.csv",


rule lockbox_smoke:
    input:
        openings_of("lockbox_smoke"),


# A file with a later date does not open it again. Another command or model does, or removing the results.
rule lockbox_opening:
    input:
        lambda wildcards: ancient(["results/corpus/frozen"] if wildcards.lockbox == "lockbox" else []),
        lambda wildcards: ancient(evaluation_of(wildcards)["needs"]),
        known=lambda wildcards: ancient(shards_known_to(wildcards)),
        tests=lambda wildcards: ancient(shards_of(corpus_of_lockbox(wildcards), **WITH_FAULTS | {"splits": ["test"]})),
    output:
        "results/{lockbox}/{evaluation}/opening.csv",
    threads: CORES
    params:
        corpus=lambda wildcards: corpus_plan.digest_of(CORPORA[corpus_of_lockbox(wildcards)]),
        log=lambda wildcards: f"{'workflow' if wildcards.lockbox == 'lockbox' else 'results'}/{wildcards.lockbox}/openings.csv",
        command=lambda wildcards: evaluation_of(wildcards)["command"],
        needs=lambda wildcards: [sha256_of(file) for file in evaluation_of(wildcards)["needs"] if os.path.isfile(file)],
        boosting=lambda wildcards: json.dumps(LOCKBOXES[wildcards.lockbox]["boosting"]),
        tests=lambda wildcards: f"results/{corpus_of_lockbox(wildcards)}/lockbox",
        folder=folder_of_output,
    resources:
        mem_mb=memory.of_trees,
    shell:
        "OUT={params.folder} FOLDER={params.tests} TESTS='{input.tests}' KNOWN='{input.known}' CORES={threads}"
        " PYTHON={sys.executable} BOOSTING={params.boosting:q}"
        " {sys.executable} -m workflow.lockbox.open {params.log} {params.corpus} {wildcards.evaluation} {params.command:q}"
