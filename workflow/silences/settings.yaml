# How soon detectors notice crashes at equal rates of wrong suspicions, in networks that the neural one has
# never seen: scripts/workflow.sh silences.

silences:
  model: models/core.ncm
  options: --nodes=5 --clients=0 --evidence=0 --heartbeat-trace
  first_seed: 60000000
  run_s: 3600
  runs: 1 # of each network
  networks: [lan, wan, internet, starlink, lte, lte-driving, shifting]

  # Public measurements, which the study clones (doc/design/silences.md has their credits and flaws).
  sources:
    drives-2022:
      url: https://github.com/NUWiNS/imc2023-cellular-network-performance-on-wheels-data
      commit: d2e04b4c1f9d5150afae3a2656b1c511dfa865f6
      folder: throughput_rtt_coverage_ho/coverage/handover_logger
      form: logcat
    pings-2022:
      url: https://github.com/NUWiNS/imc2023-cellular-network-performance-on-wheels-data
      commit: d2e04b4c1f9d5150afae3a2656b1c511dfa865f6
      folder: throughput_rtt_coverage_ho/rtt
      form: ping
    drives-2024:
      url: https://github.com/NUWiNS/conext2025-a-first-large-scale-study-of-operational-5g-standalone-networks
      commit: 5c724ae354fa5ab8654fcdf350c869915faf2de3
      folder: raw_data/data_2024/app_data
      form: ping
    drives-2023:
      url: https://github.com/NUWiNS/pam2025-multi-carrier-dataset
      commit: 782b712599f3710f7d3acff57097af6ca14660ae
      folder: datasets/raw_files/ping
      form: ping
    test-site:
      url: https://github.com/zxr805/CICV5G
      commit: ea215aa92c31d835b509abedeba8c01a38be18c6
      folder: data
      form: echoes
    shipyard:
      url: https://github.com/minarady1/wifi_for_industrial_robotics
      commit: 1996e5bb69b9ba4d25060cbc14838ddedf65cff2
      folder: logs
      form: ros
  # Recordings made of them. The shipped forecast has learned from those with `taught`, so each of these is
  # judged by one that is trained without it. Those of `phones` make the headline.
  public:
    ATT-2022: {name: AT&T 2022, source: drives-2022, files: '_to_.*/R5CR', phones: true}
    T-Mobile-2022: {name: T-Mobile 2022, source: drives-2022, files: '_to_.*/(1204|2615)', phones: true}
    Verizon-2022: {name: Verizon 2022, source: drives-2022, files: '_to_.*/1C08', phones: true}
    Pings-2022: {name: ping tests 2022, source: pings-2022, files: 'run_ping_', phones: true}
    Pings-2024: {name: ping tests 2024, source: drives-2024, files: 'icmp_ping_', phones: true}
    ATT-2023: {name: AT&T 2023, source: drives-2023, files: '(^|/)atnt/', phones: true, taught: true}
    T-Mobile-2023: {name: T-Mobile 2023, source: drives-2023, files: '(^|/)tmobile/', phones: true, taught: true}
    Verizon-2023: {name: Verizon 2023, source: drives-2023, files: '(^|/)verizon/', phones: true, taught: true}
    # Without merged files, a copy, other periods, and a run whose sender pauses.
    5G:
      name: 5G test site
      source: test-site
      files: '^(?!.*(frequency|n78_v50_run03|arterial_n8_v50_run01|w2s_n8_v50_run0[456])).*_(run)?\d+\.txt$'
      taught: true
    # Without a run in which a clock jumps.
    Wi-Fi: {name: Wi-Fi shipyard, source: shipyard, files: '^(?!.*ax_80mhz_5ghz_run2_loc3)log_perama_site_.*_loc\d\.json$'}
  recordings: {} # files of your own, by name

  # As train-forecast has them.
  random_networks: 5000
  steps: 40000

  timeouts: 80 # settings of each rule, from 0.1 to 30 s
  costs: 16 # of the neural detector
  votes: 2/3/4 # observers that have to agree, of four
  rates: [1, 3, 10, 30] # wrong suspicions an hour

  # A server crashes again and again, once with an observer that has just restarted and once without.
  restarts: {first_s: 300, crashes: 30, gap_s: 20, before_s: 2}

  # Of the target `phones`: the length of the stretches that its bootstrap draws.
  stretch_s: 600

  # Of the target `likeness`: the topologies that are compared with the drives of 2023.
  likeness: [lte-driving, lte]

silences_smoke:
  run_s: 300
  runs: 1
  networks: [lan, internet]
  public: null
  timeouts: 12
  costs: 6
  votes: 3
  restarts: {first_s: 20, crashes: 2}
