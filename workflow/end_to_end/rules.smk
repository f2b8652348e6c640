# An older study: workflow/targets.txt has the command that gives today's result.
# What clients notice when a leader crashes, by what drives elections: scripts/workflow.sh end_to_end.
# end_to_end_smoke goes through every step in a minute.

from workflow.end_to_end import plan as end_plan


configfile: "workflow/end_to_end/settings.yaml"


ENDS = sizes_of(without_retired(config, warns=False), "end_to_end")
with refusing():
    ENDS = {
        size: end_plan.with_own_decisions(settings) | {"catalogue": SPEEDS["detection_speed"]["catalogue"]}
        for size, settings in ENDS.items()
    }


wildcard_constraints:
    end="|".join(ENDS),
    place="|".join({name: None for settings in ENDS.values() for name in settings["patience_s"]}),
    end_faults="slow|incidents",
    policy="|".join({name: None for settings in ENDS.values() for name in settings["policies"]}),


def end_settings(wildcards):
    return ENDS[wildcards.end]


def end_keys(*keys):
    """The settings that a preset reads, so that a change of others does not repeat it."""
    common = ("families", "catalogue", "first_seed", "options")
    return lambda wildcards: {key: end_settings(wildcards)[key] for key in (*common, *keys)}


def end_files(kind):
    """By family, and by policy where it matters, what was measured."""

    def files(wildcards):
        settings = end_settings(wildcards)
        families = settings[kind].get("families", settings["families"])
        if kind == "timeouts":
            return {family: f"results/{wildcards.end}/{kind}/{family}.json" for family in families}
        return {
            family: {
                policy: f"results/{wildcards.end}/{kind}/{family}-{policy}.json"
                for policy in settings[kind].get("policies", settings["policies"])
            }
            for family in families
        }

    return files


def stories_of(settings):
    """The files of the scenarios that people know."""
    names = settings["named"]["stories"]
    return [f"configs/scenarios/{name}.ini" for name in (SCENARIOS if names == "all" else names) if name != "healthy"]


def end_named_files(wildcards):
    """By policy what came out of them."""
    policies = end_settings(wildcards)["named"]["policies"]
    return {policy: f"results/{wildcards.end}/named/{policy}.json" for policy in policies}


def end_setting(wildcards):
    """What a policy waits for."""
    if "timeout" in end_settings(wildcards)["policies"][wildcards.policy]:
        return f"results/{wildcards.end}/timeouts/{wildcards.place}.json"
    return f"results/{wildcards.end}/chosen.csv"


def results_of_end(end):
    names = ("end_to_end.png", "recovery_time.png", "timeline.png", "end_to_end.csv", "tables.md")
    return [f"results/{end}/{name}" for name in names]


rule end_to_end:
    input:
        results_of_end("end_to_end"),


rule end_to_end_smoke:
    input:
        results_of_end("end_to_end_smoke"),


rule end_choose:
    input:
        lambda wildcards: end_plan.models_of(end_settings(wildcards)),
    output:
        "results/{end}/tried.csv",
        "results/{end}/chosen.csv",
    params:
        build=BUILD,
        settings=end_keys("choice", "candidates"),
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "choose.py"


rule end_tune:
    output:
        "results/{end}/timeouts/{place}.json",
    params:
        build=BUILD,
        program=f"{PROGRAMS}/consensus-scenario",
        seeds=lambda wildcards: list(end_plan.seeds_of(end_settings(wildcards), wildcards.place, "timeouts")),
        options=lambda wildcards: end_plan.options_of(end_settings(wildcards), wildcards.place, "timeouts"),
        values=lambda wildcards: end_settings(wildcards)["timeouts"]["values"],
        delay_s=lambda wildcards: end_settings(wildcards)["delay_s"],
        begin=lambda wildcards: end_settings(wildcards)["timeouts"]["from_s"],
    script:
        "tune.py"


rule end_crashes:
    input:
        "results/{end}/chosen.csv",
        lambda wildcards: list(end_files("timeouts")(wildcards).values()),
    output:
        expand("results/{{end}}/{name}.csv", name=["compare", "end_to_end", "crashes", "ratios"]),
    params:
        build=BUILD,
        settings=end_keys("crash", "policies", "delay_s", "patience_s"),
    threads: CORES
    resources:
        mem_mb=memory.of_runs,
    script:
        "crashes.py"


rule end_quiet:
    input:
        setting=end_setting,
    output:
        "results/{end}/quiet/{place}-{policy}.json",
    params:
        build=BUILD,
        program=f"{PROGRAMS}/consensus-scenario",
        seeds=lambda wildcards: list(end_plan.seeds_of(end_settings(wildcards), wildcards.place, "quiet")),
        options=lambda wildcards: end_plan.options_of(
            end_settings(wildcards), wildcards.place, "quiet", wildcards.policy
        ),
        policy=lambda wildcards: end_settings(wildcards)["policies"][wildcards.policy],
        settings=lambda wildcards: {"delay_s": end_settings(wildcards)["delay_s"]},
        begin=lambda wildcards: end_plan.run_of(end_settings(wildcards), "quiet", wildcards.policy)["from_s"] - 1,
    priority: 1
    script:
        "simulate.py"


# One fault a run, each of several.
rule end_fault:
    input:
        setting=end_setting,
    output:
        "results/{end}/{end_faults}/{place}-{policy}.json",
    params:
        build=BUILD,
        program=f"{PROGRAMS}/consensus-scenario",
        seeds=lambda wildcards: list(end_plan.seeds_of(end_settings(wildcards), wildcards.place, wildcards.end_faults)),
        options=lambda wildcards: end_plan.options_of(end_settings(wildcards), wildcards.place, wildcards.end_faults),
        policy=lambda wildcards: end_settings(wildcards)["policies"][wildcards.policy],
        settings=lambda wildcards: {"delay_s": end_settings(wildcards)["delay_s"]},
        run=lambda wildcards: end_settings(wildcards)[wildcards.end_faults],
    priority: 2
    script:
        "{wildcards.end_faults}.py"


rule end_named:
    input:
        setting="results/{end}/chosen.csv",
        stories=lambda wildcards: stories_of(end_settings(wildcards)),
    output:
        "results/{end}/named/{policy}.json",
    params:
        build=BUILD,
        program=f"{PROGRAMS}/consensus-scenario",
        policy=lambda wildcards: end_settings(wildcards)["policies"][wildcards.policy],
        settings=lambda wildcards: {key: end_settings(wildcards)[key] for key in ("delay_s", "patience_s")},
        runs=lambda wildcards: end_settings(wildcards)["named"]["runs"],
    priority: 2
    script:
        "named.py"


# One of them as people can follow it, with two policies side by side.
rule end_timeline:
    input:
        setting="results/{end}/chosen.csv",
        story=lambda wildcards: f"configs/scenarios/{end_settings(wildcards)['timeline']['story']}.ini",
    output:
        "results/{end}/timeline.png",
    params:
        build=BUILD,
        program=f"{PROGRAMS}/consensus-scenario",
        policies=lambda wildcards: [
            end_settings(wildcards)["policies"][policy] for policy in end_settings(wildcards)["timeline"]["policies"]
        ],
        settings=lambda wildcards: {key: end_settings(wildcards)[key] for key in ("delay_s", "patience_s")},
    script:
        "timeline.py"


rule end_table:
    input:
        lambda wildcards: [
            path
            for kind in ("quiet", "slow", "incidents")
            for paths in end_files(kind)(wildcards).values()
            for path in paths.values()
        ]
        + list(end_named_files(wildcards).values()),
        chosen="results/{end}/chosen.csv",
        waits="results/{end}/compare.csv",
        crashes="results/{end}/crashes.csv",
        timeouts=lambda wildcards: list(end_files("timeouts")(wildcards).values()),
    output:
        costs="results/{end}/costs.csv",
        courses="results/{end}/slow_leaders.csv",
        incidents="results/{end}/incidents.csv",
        named="results/{end}/named.csv",
        tables="results/{end}/tables.md",
    params:
        settings=end_settings,
        timeouts=end_files("timeouts"),
        quiet=end_files("quiet"),
        slow=end_files("slow"),
        incidents=end_files("incidents"),
        named=end_named_files,
    script:
        "table.py"


rule plot_end:
    input:
        table="results/{end}/end_to_end.csv",
        courses="results/{end}/slow_leaders.csv",
        named="results/{end}/named.csv",
        chosen="results/{end}/chosen.csv",
    output:
        picture="results/{end}/end_to_end.png",
        times="results/{end}/recovery_time.png",
        slow="results/{end}/slow_leaders.png",
        named="results/{end}/named.png",
    params:
        settings=end_settings,
    script:
        "plot.py"
