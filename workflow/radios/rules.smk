# SPDX-License-Identifier: MIT
# Pretrained, fine-tuned and newly trained forecasts on ns-3's own Wi-Fi and LTE:
# scripts/workflow.sh radios. It calls the tool transfer for each program.


configfile: "workflow/radios/settings.yaml"


for study, settings in sizes_of(config, "radios").items():

    rule:
        name:
            study
        input:
            expand(f"results/{study}/{{program}}/transfer.csv", program=settings),
        output:
            table=f"results/{study}/transfer.csv",
        shell:
            "awk 'NR == 1 || FNR > 1' {input} >{output.table}"

    rule:
        name:
            f"program_of_{study}"
        output:
            table=f"results/{study}/{{program}}/transfer.csv",
        params:
            build=BUILD,
            options=lambda wildcards, settings=settings: settings[wildcards.program],
            out=folder_of_output,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        shell:
            "scripts/neural-consensus transfer --program={PROGRAMS}/{wildcards.program} --part=forecast"
            " {params.options} --jobs={threads} --out={params.out}"
