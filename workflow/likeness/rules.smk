# Whether simulated mobile networks fall silent like recorded ones: scripts/workflow.sh likeness.


configfile: "workflow/likeness/settings.yaml"


wildcard_constraints:
    simulated="[a-z-]+",


rule likeness:
    input:
        "results/likeness/tables.md",


rule join_drives:
    input:
        [f"results/recordings/{key}.csv" for key in public_recordings(source="drives-2023")],
    output:
        "results/likeness/phones.csv",
    shell:
        "{sys.executable} -m workflow.likeness.table join {output} {input}"


rule compare_with_drives:
    input:
        "results/likeness/phones.csv",
    output:
        table="results/likeness/{simulated}/silences.csv",
        picture="results/likeness/{simulated}/silences.png",
    params:
        build=BUILD,
        out=folder_of_output,
    shell:
        "scripts/neural-consensus compare-silences {input} --topology={wildcards.simulated} --out={params.out} >/dev/null"


rule table_of_likeness:
    input:
        expand("results/likeness/{simulated}/silences.csv", simulated=config["likeness"]["topologies"]),
    output:
        "results/likeness/tables.md",
    shell:
        "{sys.executable} -m workflow.likeness.table table {output} {input}"
