# The public measurements that scripts/workflow.sh recordings clones. doc/design/silences.md has their
# credits. All but the shipyard's measure round trips. Each recording is joined from many runs, and these have
# known flaws:
# - The drives of 2023 consist of runs of 30 s. This cuts long silences off, and adds a faint cycle.
# - The 5G recording lists only the messages that were answered, so it shows no losses.
# - On the drive of 2022, all phones rode in one car, so their recordings are not independent. Logs of 4 MiB
#   and more are left out.
# - The shipyard's recording was made with ROS 2, which repeats lost messages. So short losses appear as
#   delay.
# - The logger of the two dishes waited 5 s after most losses. These waits are cut out, so outages are too
#   short.
# - The OneWeb recording takes one of about seven pings in each period, so single losses are too rare.
# - The robot's recording has only round trips, of which five hours are kept. A loss appears as a long round
#   trip.

recordings:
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
    starlink-lossy:
      url: https://github.com/clarkzjw/LEOViz
      commit: 6c14d4df348a7340b5ea8b6f82aff65f99c775d3
      folder: tests/sample-data/latency
      form: ping
    starlink-2023:
      url: https://github.com/clarkzjw/mmsys24-starlink-livestreaming-data
      commit: bcf33b9a75680847b6fd53c3c14cfead4cce8e81
      folder: src/latency
      form: waiting
    oneweb-iowa:
      url: https://github.com/clarkzjw/LEOLiveStreaming
      commit: aa159d3289598c08d8f8be3fc2a567b314b70aa4
      folder: shaper
      form: answers
    robot-wifi:
      url: https://github.com/uncore-team/marginal_rtt_modeling
      commit: 31a5eb2ca4bc7e99960ff88c88b25919d104f8c7
      folder: src/dataset
      form: requests
  # The recordings that are made of them. The models are trained on those with `taught`, and the study `phones`
  # replays those with `phones`.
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
    Starlink-lossy: {name: Starlink with losses, source: starlink-lossy, files: 'ping-10ms-2025-05-29-23-20-13'}
    Seattle: {name: Starlink Seattle, source: starlink-2023, files: '^no-isl-ping-gw-seattle-230911-170535'}
    Lagos: {name: Starlink Lagos, source: starlink-2023, files: '^isl-ping-gw-lagos-230911-172603'}
    OneWeb: {name: OneWeb Iowa, source: oneweb-iowa, files: '^oneweb_iowa_latency'}
    Robot: {name: Wi-Fi robot, source: robot-wifi, files: '^tyrell_roundtrip011\.csv'}
