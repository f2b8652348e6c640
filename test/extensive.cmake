# SPDX-License-Identifier: MIT
# The extensive tests, which get the label `all` and run only with scripts/test.sh --all. Every program,
# tool and folder keeps a test of its main job among the quick ones.
#
# A line names a CTest test, or single cases or a class of Python behind its name. These then become the
# CTest test NAME.extensive. Tests in Python that use a study or Snakemake are extensive without a line here.
set(nc_extensive
  # Installations and the builds of consumers
  install.fetch-content
  install.find-package
  install.tools

  # The manual, and the mutants
  manual.commands_test
  manual.figures_test
  manual.options_test
  manual.pages_test
  manual.pictures_test
  manual.tour_test
  programs.mutants_test

  # The same check on many networks, sizes or faults
  adopted.Adopted/FaultOnNetwork
  adopted.Networks/Bystanders
  adopted.Networks/WifiCrash
  faults.FaultEvidence
  faults.RunLabels
  scenario.NamedScenarios/NamedScenarioOf
  scenario.RaftTrace/RaftTraceOf
  scenario.Scenario.EveryTopologyCommitsOverEitherTransport
  scenario.Scenario.TheBytesDependNeitherOnTheFolderNorOnWhatElseIsWrittenOverEitherTransport
  scenario.ScenarioCauses
  scenario.Stacks.AgreeInEachFamilyOfNetworks
  scenario.Stacks.AgreeUnderEachKindOfFault
  server.RaftClientSession.ARequestIsAppliedOnceAlsoWhenItsLeaderCrashesBeforeItAnswers
  server.RaftReadMode/EveryReadMode
  server.RaftTornWrite
  topology.Families/EverySize
  topology.Families/PathLatency
  watch.Lies/LyingObserver

  # Long scenarios
  adopted.UserPrograms.ACrowdThatJamsItsChannelIsToldOfSetWatch
  faults.Degradation
  programs.acting_test
  programs.busy_link_random_test
  programs.diagnosis_test
  programs.natural_slowness_test
  programs.warm_up_test
  programs.young_paths_test
  scenario.CheckHistory.WhatClientsSeeOfAClusterUnderFaultsIsLinearizable
  scenario.HealthyClusters
  scenario.LongRuns
  scenario.StallingCluster

  # In real time, so that no other test runs beside them
  programs.real_servers_test.RealServers.test_each_system_elects_a_leader_and_serves_clients
  programs.real_servers_test.RealServers.test_etcd_elects_another_leader_when_the_leaders_host_crashes
  programs.real_servers_test.RealServers.test_vitals_tell_a_hanging_disk_and_hosts_pause_as_recorded
  programs.watch_hosts_test.UnderTrouble

  # Trainings, and models from PyTorch
  neural.NeuralAdaptation
  programs.own_forecast_test
  programs.own_model_test
  programs.pytorch_test.Manual
  programs.resolved_detectors_test
  scenario.ForecastPrograms.AdaptingChangesNothingButTheForecast
  scenario.TrainingRefuses

  # Tools that are called many times, or on much data
  tools.adapt_python_test
  tools.adapt_stages_test
  tools.advice_test
  tools.device_test.Device.test_on_slurm_only_the_training_asks_for_a_gpu
  tools.compare_controls_test
  tools.compare_test.Command.test_a_fault_is_named_if_the_run_says_so
  tools.compare_test.Command.test_a_request_meets_each_crash_and_caps_are_marked
  tools.compare_test.Command.test_names_stay_text_and_notes_come_once
  tools.compare_test.Command.test_the_figures_of_a_detector_do_not_depend_on_the_others
  tools.compare_test.Command.test_warnings_are_pooled_and_the_rule_says_where_it_was_tuned
  tools.compare_test.Command.test_what_cannot_be_compared_is_refused_in_one_line_before_any_run
  tools.timeouts_test.Answers.test_a_mistake_is_one_line
  tools.timeouts_test.Answers.test_the_example_of_the_page_is_right
  tools.transfer_test
  tools.users_files_test)

# nc_extensive_cases(<variable> <test>): the cases of a CTest test that have a line of their own.
function(nc_extensive_cases variable test)
  set(cases ${nc_extensive})
  list(FILTER cases INCLUDE REGEX "^${test}\\.")
  list(TRANSFORM cases REPLACE "^${test}\\." "")
  set(${variable} "${cases}" PARENT_SCOPE)
endfunction()
