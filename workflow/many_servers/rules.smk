# Failover, traffic and processor time by the number of servers, if each watches all or a few:
# scripts/workflow.sh many_servers. Other work on the machine adds to the processor times.


configfile: "workflow/many_servers/settings.yaml"


MANY = sizes_of(config, "many_servers")


wildcard_constraints:
    many="|".join(MANY),
    many_watch=r"all|\d+",
    many_count=r"\d+",


def many_clusters(wildcards):
    settings = MANY[wildcards.many]
    return [
        f"results/{wildcards.many}/clusters/{acting}/{watch}-{count}.csv"
        for acting in settings["acting"]
        for watch in ("all", settings["watch"])
        for count in settings["servers"]
    ]


rule many_servers:
    input:
        "results/many_servers/many_servers.png",


rule many_servers_smoke:
    input:
        "results/many_servers_smoke/many_servers.png",


rule measure_many_servers:
    output:
        "results/{many}/clusters/{many_acting}/{many_watch}-{many_count}.csv",
    params:
        build=BUILD,
        settings=lambda wildcards: MANY[wildcards.many],
    script:
        "measure.py"


rule draw_many_servers:
    input:
        many_clusters,
    output:
        table="results/{many}/many_servers.csv",
        picture="results/{many}/many_servers.png",
    script:
        "draw.py"
