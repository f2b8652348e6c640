# SPDX-License-Identifier: MIT
# Clones public measurements of real networks, and converts them to recordings: scripts/workflow.sh recordings.


configfile: "workflow/recordings/settings.yaml"


RECORDINGS = numbers_in(config["recordings"])


def public_recordings(**wanted):
    """By their names in files."""
    public = RECORDINGS["public"] or {}
    return {
        key: each for key, each in public.items() if each and all(each.get(name) == wanted[name] for name in wanted)
    }


def source_of(wildcards):
    return RECORDINGS["sources"][public_recordings()[wildcards.recorded]["source"]]


wildcard_constraints:
    recorded="[A-Za-z0-9-]+",


rule recordings:
    input:
        [f"results/recordings/{key}.csv" for key in public_recordings()],


# Only the one folder is fetched.
rule clone_measurement:
    output:
        clone=directory("results/recordings/sources/{measurement}"),
    wildcard_constraints:
        measurement="[a-z0-9-]+",
    params:
        source=lambda wildcards: RECORDINGS["sources"][wildcards.measurement],
    shell:
        "git clone --quiet --no-checkout --filter=blob:none {params.source[url]:q} {output.clone}"
        " && git -C {output.clone} sparse-checkout set --no-cone /{params.source[folder]:q}/"
        " && git -C {output.clone} checkout --quiet {params.source[commit]}"


rule public_recording:
    input:
        clone=lambda wildcards: f"results/recordings/sources/{public_recordings()[wildcards.recorded]['source']}",
    output:
        recording="results/recordings/{recorded}.csv",
    params:
        source=source_of,
        files=lambda wildcards: public_recordings()[wildcards.recorded]["files"],
    shell:
        "{sys.executable} -m workflow.recordings.sources {params.source[form]} {input.clone}/{params.source[folder]:q}"
        " {params.files:q} {output.recording}"


# For --topology=radios:FILE.
rule radios_of_measurement:
    input:
        lambda wildcards: [f"results/recordings/{key}.csv" for key in public_recordings(source=wildcards.measurement)],
    output:
        "results/recordings/radios/{measurement}-times-{factor}.csv",
    script:
        "radios.py"
