# SPDX-License-Identifier: MIT
# What pretraining and fine-tuning are worth on networks that this project has not designed. It calls the tool
# transfer for each part of the model.


configfile: "workflow/real_networks/settings.yaml"


def cases_of_radios(files):
    """A case has the name of its measurement."""
    names = [re.sub(r"(-times-1)?\.csv.*", "", os.path.basename(file)) for file in files]
    return yaml.safe_dump({name: {"topology": f"radios:{file}"} for name, file in zip(names, files)}, sort_keys=False)


for study, settings in sizes_of(config, "real_networks").items():

    rule:
        name:
            study
        input:
            expand(f"results/{study}/{{part}}/transfer.csv", part=["classifier", "forecast"]),

    rule:
        name:
            f"cases_of_{study}"
        input:
            settings["recordings"],
        output:
            cases=f"results/{study}/cases.yaml",
        params:
            cases=cases_of_radios(settings["recordings"]),
        shell:
            "printf %s {params.cases:q} >{output.cases}"

    rule:
        name:
            f"part_of_{study}"
        input:
            cases=f"results/{study}/cases.yaml",
        output:
            table=f"results/{study}/{{part,classifier|forecast}}/transfer.csv",
        params:
            build=BUILD,
            options=lambda wildcards, settings=settings: settings[wildcards.part],
            out=folder_of_output,
        threads: CORES
        resources:
            mem_mb=memory.of_runs,
        shell:
            "scripts/neural-consensus transfer --cases={input.cases} --part={wildcards.part} {params.options}"
            " --jobs={threads} --out={params.out}"
