# Trains the forecast with several seeds, and sets them beside the pretrained one:
# scripts/workflow.sh forecast_seeds. It is a preset of compare.


configfile: "workflow/forecast_seeds/settings.yaml"


FORECAST_SEEDS = numbers_in(config["forecast_seeds"])


rule forecast_seeds:
    input:
        pretrained="models/core.ncm",
        trained=expand("results/forecast_seeds/{seed}/core.ncm", seed=FORECAST_SEEDS["seeds"]),
    output:
        "results/forecast_seeds/tables.md",
        "results/forecast_seeds/forecast_seeds.png",
    params:
        build=BUILD,
        settings=FORECAST_SEEDS,
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "preset.py"
