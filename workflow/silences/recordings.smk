# Recordings of real networks, made of public measurements, and the forecasts that learn from them:
# scripts/workflow.sh forecast. What is to be shipped is copied into models/ by hand.


def public_recordings(study="silences", **wanted):
    """By their names in files."""
    public = SILENCES[study]["public"] or {}
    return {
        key: each for key, each in public.items() if each and all(each.get(name) == wanted[name] for name in wanted)
    }


def taught_recordings(without=None):
    return [f"results/recordings/{key}.csv" for key in public_recordings(taught=True) if key != without]


def source_of(wildcards):
    return SILENCES["silences"]["sources"][public_recordings()[wildcards.recorded]["source"]]


def forecast_options(wildcards):
    settings = SILENCES["silences"]
    return f"--random-networks={settings['random_networks']} --steps={settings['steps']}"


def seed_of_forecast(wildcards):
    return int(wildcards.forecast.partition("/")[2] or 1)


def recording_options(wildcards, input):
    return [f"--recording={path}" for path in input.recordings]


wildcard_constraints:
    forecast=r"forecast|forecast_seeds/\d+",


rule recordings:
    input:
        [f"results/recordings/{key}.csv" for key in public_recordings()],


# Only the one folder is fetched.
rule clone_measurement:
    output:
        clone=directory("results/recordings/sources/{measurement}"),
    wildcard_constraints:
        measurement="[a-z0-9-]+",
    params:
        source=lambda wildcards: SILENCES["silences"]["sources"][wildcards.measurement],
    shell:
        "git clone --quiet --no-checkout --filter=blob:none {params.source[url]:q} {output.clone}"
        " && git -C {output.clone} sparse-checkout set --no-cone /{params.source[folder]:q}/"
        " && git -C {output.clone} checkout --quiet {params.source[commit]}"


rule public_recording:
    input:
        clone=lambda wildcards: f"results/recordings/sources/{public_recordings()[wildcards.recorded]['source']}",
    output:
        recording="results/recordings/{recorded}.csv",
    params:
        source=source_of,
        files=lambda wildcards: public_recordings()[wildcards.recorded]["files"],
    shell:
        "{sys.executable} -m workflow.silences.sources {params.source[form]} {input.clone}/{params.source[folder]:q}"
        " {params.files:q} {output.recording}"


rule forecast_of_random_networks:
    output:
        model="results/{forecast}/random.ncm",
    params:
        build=BUILD,
        options=forecast_options,
        seed=seed_of_forecast,
    shell:
        "{PROGRAMS}/train-forecast --model=models/core.ncm --out={output.model} {params.options} --seed={params.seed}"


rule forecast_without_recording:
    input:
        model="results/forecast/random.ncm",
        recordings=lambda wildcards: taught_recordings(without=wildcards.recorded),
    output:
        model="results/forecast/without-{recorded}.ncm",
    params:
        options=forecast_options,
        recordings=recording_options,
    shell:
        "{PROGRAMS}/train-forecast --quiet --go-on --model={input.model} --out={output.model} {params.options}"
        " {params.recordings}"


rule forecast_with_recordings:
    input:
        model="results/{forecast}/random.ncm",
        recordings=taught_recordings(),
    output:
        model="results/{forecast}/taught.ncm",
    params:
        options=forecast_options,
        recordings=recording_options,
        seed=seed_of_forecast,
    shell:
        "{PROGRAMS}/train-forecast --go-on --model={input.model} --out={output.model} {params.options}"
        " {params.recordings} --seed={params.seed}"


# The same once more, on other synthetic networks and other variations of the recordings.
rule further_stage_of_forecast:
    input:
        model="results/{forecast}/taught.ncm",
        recordings=taught_recordings(),
    output:
        core="results/{forecast}/core.ncm",
        witness="results/{forecast}/witness.ncm",
        vitals="results/{forecast}/vitals.ncm",
        lstm="results/{forecast}/lstm.ncm",
        lstm_vitals="results/{forecast}/lstm-vitals.ncm",
    params:
        options=forecast_options,
        recordings=recording_options,
        seed=lambda wildcards: seed_of_forecast(wildcards) + 1,
    shell:
        "{PROGRAMS}/train-forecast --go-on {params.options} {params.recordings} --seed={params.seed}"
        " --model={input.model} --out={output.core} --model=models/witness.ncm --out={output.witness}"
        " --model=models/vitals.ncm --out={output.vitals} --model=models/lstm.ncm --out={output.lstm}"
        " --model=models/lstm-vitals.ncm --out={output.lstm_vitals}"


rule forecast:
    input:
        "results/forecast/core.ncm",
