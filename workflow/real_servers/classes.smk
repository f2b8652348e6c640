# Which class the shipped model `vitals` reports of real servers, before and after it has been adapted with a
# few real faults: scripts/workflow.sh real_classes. Takes 22 minutes of real time.

from workflow.real_servers import classes as real_class_study


REAL_CLASSES = numbers_in(config["real_classes"])


wildcard_constraints:
    real_system="|".join(REAL_CLASSES["systems"]),


rule real_classes:
    input:
        "results/real_classes/tables.md",


rule real_faults_to_adapt_with:
    output:
        run=directory("results/real_classes/{real_system}/taught"),
    threads: CORES
    params:
        build=BUILD,
        options=lambda wildcards: real_class_study.options_of(REAL_CLASSES, wildcards.real_system, "taught"),
    shell:
        "{PROGRAMS}/consensus-scenario --quiet {params.options:q} --observations --out={output.run}"


rule adapt_to_real_faults:
    input:
        run="results/real_classes/{real_system}/taught",
    output:
        model="results/real_classes/{real_system}/adapted.ncm",
    shell:
        "{PROGRAMS}/adapt-detector --quiet --model=models/vitals.ncm --known=labels --data={input.run}"
        " --out={output.model}"


rule real_faults_to_judge_by:
    input:
        model="results/real_classes/{real_system}/adapted.ncm",
    output:
        run=directory("results/real_classes/{real_system}/judged"),
    threads: CORES
    params:
        options=lambda wildcards: real_class_study.options_of(REAL_CLASSES, wildcards.real_system, "judged"),
    shell:
        "{PROGRAMS}/consensus-scenario --quiet {params.options:q} --detector=neural"
        " --detector=neural:model={input.model} --out={output.run}"


rule confusion_on_real_servers:
    input:
        expand("results/real_classes/{real_system}/judged", real_system=REAL_CLASSES["systems"]),
    output:
        tables="results/real_classes/tables.md",
    params:
        settings=REAL_CLASSES,
    script:
        "classes.py"
