# SPDX-License-Identifier: MIT
# Pretrained, adapted and newly trained models on ns-3's own Wi-Fi and LTE, by the minutes of training data:
# scripts/workflow.sh radios. It is a preset of the tool adapt.


configfile: "workflow/radios/settings.yaml"


for study, settings in sizes_of(config, "radios").items():

    rule:
        name:
            study
        output:
            tables=f"results/{study}/tables.md",
            forecasts=f"results/{study}/forecasts.csv",
            picture=f"results/{study}/radios.png",
        params:
            build=BUILD,
            settings=settings,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        script:
            "preset.py"
