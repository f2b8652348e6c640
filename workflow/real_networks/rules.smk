# SPDX-License-Identifier: MIT
# What pretraining and fine-tuning are worth on networks that this project has not designed. It is one call of
# the tool transfer.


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
            settings["recordings"],
        output:
            table=f"results/{study}/transfer.csv",
        params:
            build=BUILD,
            options=settings["options"],
            targets=[f"--topology=radios:{file}" for file in settings["recordings"]],
            out=folder_of_output,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        shell:
            "scripts/neural-consensus transfer {params.targets} {params.options} --jobs={threads} --out={params.out}"
