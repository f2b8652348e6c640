# SPDX-License-Identifier: MIT
# Pretrained, fine-tuned and newly trained models on ns-3's own Wi-Fi and LTE, by the minutes of training data:
# scripts/workflow.sh radios. It calls the tool transfer for each program and each part of the model.


configfile: "workflow/radios/settings.yaml"


for study, settings in sizes_of(config, "radios").items():

    rule:
        name:
            study
        input:
            expand(f"results/{study}/{{program}}/{{part}}/transfer.csv", program=settings,
                   part=["classifier", "forecast"]),
        output:
            table=f"results/{study}/transfer.csv",
        shell:
            "awk 'NR == 1 || FNR > 1' {input} >{output.table}"

    rule:
        name:
            f"part_of_{study}"
        output:
            table=f"results/{study}/{{program}}/{{part,classifier|forecast}}/transfer.csv",
        params:
            build=BUILD,
            options=lambda wildcards, settings=settings: settings[wildcards.program],
            out=folder_of_output,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        shell:
            "scripts/neural-consensus transfer --program={PROGRAMS}/{wildcards.program} --part={wildcards.part}"
            " {params.options} --jobs={threads} --out={params.out}"
