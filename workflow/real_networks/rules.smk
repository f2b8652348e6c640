# SPDX-License-Identifier: MIT
# What pretraining and fine-tuning are worth on networks that this project has not designed.


configfile: "workflow/real_networks/settings.yaml"


# Each carrier becomes one series of pings.
rule us_drive:
    input:
        [f"results/recordings/{key}.csv" for key in public_recordings(source="drives-2023")],
    output:
        recording="results/recordings/us-drive.csv",
    run:
        import pandas as pd

        carriers = [pd.read_csv(file, dtype=str).assign(target=target) for target, file in enumerate(input, 2)]
        pd.concat(carriers).to_csv(output.recording, index=False)


ruleorder: us_drive > public_recording


for study, settings in sizes_of(config, "real_networks").items():

    rule:
        name:
            study
        input:
            re.findall(r"results/recordings/[\w-]+\.csv", str(settings)),
        output:
            tables=f"results/{study}/tables.md",
            figures=f"results/{study}/real_networks.csv",
            lengths=f"results/{study}/lengths.csv",
            picture=f"results/{study}/real_networks.png",
        params:
            build=BUILD,
            settings=settings,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        script:
            "study.py"
