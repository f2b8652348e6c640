# Trains a forecast like the pretrained one, on synthetic networks and then on the public recordings:
# scripts/workflow.sh forecast. To ship it, copy its files into models/.


configfile: "workflow/forecast/settings.yaml"


FORECAST_OPTIONS = "--random-networks={random_networks} --steps={steps}".format(**config["forecast"])
TAUGHT_RECORDINGS = [f"results/recordings/{key}.csv" for key in public_recordings(taught=True)]


def recording_options(wildcards, input):
    return [f"--recording={path}" for path in input.recordings]


rule forecast_of_random_networks:
    output:
        model="results/forecast/random.ncm",
    params:
        build=BUILD,
        options=FORECAST_OPTIONS,
    shell:
        "{PROGRAMS}/train-forecast --model=models/core.ncm --out={output.model} {params.options} --seed=1"


rule forecast_with_recordings:
    input:
        model="results/forecast/random.ncm",
        recordings=TAUGHT_RECORDINGS,
    output:
        model="results/forecast/taught.ncm",
    params:
        options=FORECAST_OPTIONS,
        recordings=recording_options,
    shell:
        "{PROGRAMS}/train-forecast --go-on --model={input.model} --out={output.model} {params.options}"
        " {params.recordings} --seed=1"


# The same once more, on other synthetic networks and other variations of the recordings.
rule further_stage_of_forecast:
    input:
        model="results/forecast/taught.ncm",
        recordings=TAUGHT_RECORDINGS,
    output:
        core="results/forecast/core.ncm",
        witness="results/forecast/witness.ncm",
        vitals="results/forecast/vitals.ncm",
        lstm="results/forecast/lstm.ncm",
        lstm_vitals="results/forecast/lstm-vitals.ncm",
    params:
        options=FORECAST_OPTIONS,
        recordings=recording_options,
    shell:
        "{PROGRAMS}/train-forecast --go-on {params.options} {params.recordings} --seed=2"
        " --model={input.model} --out={output.core} --model=models/witness.ncm --out={output.witness}"
        " --model=models/vitals.ncm --out={output.vitals} --model=models/lstm.ncm --out={output.lstm}"
        " --model=models/lstm-vitals.ncm --out={output.lstm_vitals}"


rule forecast:
    input:
        "results/forecast/core.ncm",
