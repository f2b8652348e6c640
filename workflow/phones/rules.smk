# The default detector on all recordings of phones, pooled and with intervals: scripts/workflow.sh phones.
# It trains nothing, so the table marks the recordings that the shipped forecast was trained on.


configfile: "workflow/phones/settings.yaml"


PHONES = numbers_in(config["phones"])
PHONE_RECORDINGS = public_recordings(phones=True)


def geometric_values(low, high, number):
    """As replay-detectors reads several values of a key."""
    return "/".join(f"{low * (high / low) ** (i / (number - 1)):.4g}" for i in range(number))


rule phones:
    input:
        [f"results/phones/{key}" for key in PHONE_RECORDINGS],
    output:
        tables="results/phones/tables.md",
    params:
        recordings=list(PHONE_RECORDINGS.values()),
        stretch_s=PHONES["stretch_s"],
        model=PHONES["model"],
    script:
        "table.py"


rule replay_of_phone:
    input:
        trace="results/recordings/{recorded}.csv",
        model=PHONES["model"],
    output:
        replay=directory("results/phones/{recorded}"),
    params:
        build=BUILD,
        # Timeouts near the period would fill the file with suspicions. A draw may need the longest silence.
        # The steps are of 1 %, since the baseline is on average half a step slower than the exact best one.
        timeouts=geometric_values(0.8, 80, 460),
    shell:
        "mkdir {output.replay} && {PROGRAMS}/replay-detectors --quiet --recording={input.trace}"
        " --qos={output.replay}/qos.csv --suspicions={output.replay}/suspicions.csv"
        " --detector=neural:model={input.model} --detector=fixed-timeout:timeout={params.timeouts}"
