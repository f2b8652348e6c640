# The pauses of synthetic hosts beside those of real JVMs: scripts/workflow.sh stalls.

stalls:
  model: models/core.ncm # whose forecast zookeeper_pauses replays
  first_seed: 55000000

  # Logs of troubled JVMs (MIT licence). No shipped model has learned from them.
  source: {url: "https://github.com/microsoft/gctoolkit-testdata", commit: d62edf0f}
  logs:
    aagl: gctoolkit-gclogs-rolling/rolling/jdk8/aagl_prd/gc.log.46.current
    apptio: gctoolkit-gclogs/preunified/cms/parnew/details/apptio_gc.log
    cms-2011: gctoolkit-gclogs/preunified/cms/parnew/details/gc.2011-09-19.141115.log
    grp02f: gctoolkit-gclogs/preunified/cms/parnew/details/gc.GRP02F.log
    neo4j: gctoolkit-gclogs/preunified/g1gc/details/tenuring/180/neo4j-gc.log.20140625
    rightmove: gctoolkit-gclogs/preunified/g1gc/details/solaris/rightmove_parse_errors.log
    rotating: gctoolkit-gclogs/streaming/rotating_directory/gc.log.0
    server1: gctoolkit-gclogs/preunified/g1gc/details/tenuring/server1-gc.log
    www1: gctoolkit-gclogs/preunified/cms/parnew/details/tidied_gc_www1_2013_10_19.log
    www1-before: gctoolkit-gclogs/preunified/cms/parnew/details/lead_up_to_problem_gc_www1_2013_10_19.log
  longest_s: 43200 # of each

  # ZooKeeper on this machine, with real readings of its heap. Takes as long as it lasts.
  collectors: [Parallel, G1]
  recorded_s: 7200

  files: {} # tables of pauses of your own, by name

  random_hosts: {number: 60, seconds: 14400} # in the picture beside the logs

stalls_smoke:
  logs: null
  collectors: []
  files: {zookeeper: examples/zookeeper-pauses.csv.gz}
  longest_s: 300
  random_hosts: {number: 2, seconds: 600}
