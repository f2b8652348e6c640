# Whether the classes depend on how noisy the host metrics are: scripts/workflow.sh observation_noise.
# With _smoke it goes through every step on the small corpus.


configfile: "workflow/observation_noise/settings.yaml"


NOISES = sizes_of(config, "observation_noise")


wildcard_constraints:
    noisy="|".join(NOISES),
    noise=r"[\d.]+",


def corpus_of_noise(wildcards):
    return wildcards.noisy.replace("observation_noise", "corpus")


def run_of_noise(wildcards):
    return CORPUS_RUNS[corpus_of_noise(wildcards)][wildcards.run]


def shards_by_noise(wildcards):
    """For each noise of vitals the same runs; those of the corpus have the noise 1."""
    study, corpus = NOISES[wildcards.noisy], corpus_of_noise(wildcards)
    names = []
    for family in study["families"]:
        for part in WITH_FAULTS["parts"]:
            for split, number in study["runs"].items():
                mine = names_of_runs(corpus, splits=[split], parts=[part])
                names += [name for name in mine if CORPUS_RUNS[corpus][name]["family"] == family][:number]
    folders = {1: f"results/{corpus}"} | {noise: f"results/{wildcards.noisy}/{noise}" for noise in study["noises"]}
    return {noise: [f"{folders[noise]}/{name}.h5" for name in names] for noise in sorted(folders)}


rule observation_noise:
    input:
        "results/observation_noise/noise.csv",


rule observation_noise_smoke:
    input:
        "results/observation_noise_smoke/noise.csv",


use rule corpus_shard as observation_noisy_shard with:
    input:
        radios=lambda wildcards: corpus_plan.radios_in(run_of_noise(wildcards)["options"].split()),
        scripts=rules.corpus_shard.input.scripts,
    output:
        shard="results/{noisy}/{noise}/{run}.h5",
    params:
        build=BUILD,
        options=lambda wildcards: f"{run_of_noise(wildcards)['options']} --ns3::HostVitals::Noise={wildcards.noise}".split(),
        attributes=lambda wildcards: attributes_of(run_of_noise(wildcards)),
        thinning=lambda wildcards: CORPORA[corpus_of_noise(wildcards)]["thinning"],


rule observation_noise_judge:
    input:
        shards=lambda wildcards: sum(shards_by_noise(wildcards).values(), []),
    output:
        table="results/{noisy}/noise.csv",
        picture="results/{noisy}/noise.png",
    threads: CORES
    params:
        shards=shards_by_noise,
        settings=lambda wildcards: NOISES[wildcards.noisy]["boosting"],
    resources:
        mem_mb=memory.of_trees,
    script:
        "noise.py"
