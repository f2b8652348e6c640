# SPDX-License-Identifier: MIT
# `adaptation` is an older study: workflow/targets.txt has the command that gives today's result.
# Shipped, adapted and newly trained models, by the minutes of data from a new network. Both studies are
# presets of the tool adapt.


configfile: "workflow/adaptation/settings.yaml"


ADAPTATIONS = sizes_of(config, "adaptation") | sizes_of(config, "radios")


for study, settings in ADAPTATIONS.items():

    rule:
        name:
            study
        input:
            re.findall(r"results/recordings/[\w-]+\.csv", str(settings)),
        output:
            tables=f"results/{study}/tables.md",
            forecasts=f"results/{study}/forecasts.csv",
            picture=f"results/{study}/{study.removesuffix('_smoke')}.png",
            deprecated=[
                f"results/{study}/{key}/{name}.csv"
                for key, network in settings["networks"].items()
                if network
                for name in ("curves", "detection", "classes", "judged")
            ],
        params:
            build=BUILD,
            settings=settings,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        script:
            "preset.py"
