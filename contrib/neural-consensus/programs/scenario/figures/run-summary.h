#ifndef RUN_SUMMARY_H
#define RUN_SUMMARY_H

#include "class-reports.h"
#include "client-figures.h"
#include "cluster-outages.h"
#include "incident-table.h"
#include "programs/scenario/setup/raft-operator.h"
#include "programs/scenario/setup/safety-verdict.h"
#include "run-qos.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** When the observers of one fault noticed its start, or its end. */
struct FaultNotice
{
    std::size_t observers{0};   //!< pairs that could notice it
    std::size_t noticed{0};     //!< pairs that noticed
    std::optional<Time> first;  //!< from the fault's start, or end, to the first that noticed
    std::optional<Time> median; //!< to the median of those that noticed
};

/** One fault, and what each detector made of it. */
struct FaultOutcome
{
    faults::FaultRecord fault;
    std::size_t place{0};                         //!< in the log
    std::vector<ObserverPair> pairs;              //!< that it concerns
    std::string expectedClass;                    //!< what a detector that classifies should say
    std::map<std::string, FaultNotice> suspected; //!< by detector
    /** By detector, when those that suspected trusted again; empty where the fault lasts. */
    std::map<std::string, FaultNotice> trusted;
    std::map<std::string, FaultNotice> named;    //!< right class, by detector that classifies
    std::map<std::string, std::string> reported; //!< likewise, ClassReports::Longest()
};

/** A detector over the whole run. */
struct DetectorOutcome
{
    double pairHours{0};               //!< exposure: hours in which suspicion is wrong
    std::size_t mistakes{0};           //!< suspicions of a live peer that the observer can reach
    std::size_t mistakesOfImpaired{0}; //!< of them, those of a slow or byzantine peer or path
    double wrongHours{0};              //!< hours of exposure spent under suspicion
    std::size_t outages{0};  //!< faults that make a server unreachable: crashes and partitions
    std::size_t detected{0}; //!< of them, those that an observer suspected until their end
    std::optional<Time> medianDetection; //!< of their median observers
    std::size_t classifiable{0}; //!< faults that have a class, if the detector reports classes
    std::size_t classesRight{0}; //!< of them, those for which it reported that class longest
};

/**
 * Judges a run by doc/results/method.md: detection times from the start of a fault to the suspicion
 * that stays (crash, partition) or the first one (others), times from its end to trust, mistakes
 * and exposure.
 */
class RunSummary
{
  public:
    /**
     * @param record of the finished run; has to outlive this
     * @param log what was broken, likewise
     * @param qos of its detectors, likewise
     * @param classifiers labels of those detectors that say what is wrong
     * @param voters servers 1 to this are the cluster at first; 0 where a leader needs nobody else
     */
    RunSummary(const RunRecord& record,
               const faults::FaultLog& log,
               const RunQos& qos,
               std::vector<std::string> classifiers,
               uint32_t voters = 0);

    /** @param models by the label of each neural detector */
    void SetModels(std::map<std::string, ModelInUse> models);

    /** Measures the cluster and its clients, whose figures depend on it. */
    void SetSetting(RunSetting setting);
    void SetSafety(SafetyVerdict verdict);
    void SetIncidents(std::vector<IncidentTable> tables);

    const RunRecord& GetRecord() const;
    const faults::FaultLog& GetLog() const;
    const RunQos& GetQos() const;
    const std::vector<std::string>& GetClassifiers() const;
    const std::map<std::string, ModelInUse>& GetModels() const;
    const RunSetting& GetSetting() const;
    const SafetyVerdict& GetSafety() const;
    const std::vector<FaultOutcome>& GetFaults() const;
    /** @return the same for the partitions that the network has made by itself */
    const std::vector<FaultOutcome>& GetPartitions() const;
    const std::vector<IncidentTable>& GetIncidents() const;
    const std::map<std::string, DetectorOutcome>& GetDetectors() const;

    /** @return the incidents of a detector; null if it has no diagnosis */
    const IncidentTable* DiagnosisOf(const std::string& detector) const;

    const ClusterOutages& GetOutages() const;

    /** @return the same; null for a chain of blocks, or no protocol */
    const ClusterOutages* GetOutagesOfLeaders() const;

    const ClientFigures& GetClients() const;

    /** @return the same for each client that has made a request */
    const std::map<uint32_t, ClientFigures>& GetEachClient() const;

  private:
    void JudgeFault(std::size_t place);
    std::size_t CountMistakesOfImpaired(const std::string& detector) const;
    DetectorOutcome JudgeDetector(const std::string& detector) const;
    std::optional<Nanos> TimeToSuspicion(const faults::FaultRecord& fault,
                                         ObserverPair pair,
                                         const std::vector<detection::SuspicionChange>& mind,
                                         Nanos cutOff) const;
    Nanos RunsUntil(uint32_t observer, Nanos from) const;
    Nanos UndisturbedUntil(ObserverPair pair, Nanos from) const;
    FaultNotice Notice(const FaultOutcome& outcome, const std::string& detector) const;
    FaultNotice NoticeOfEnd(const FaultOutcome& outcome, const std::string& detector) const;
    void JudgeClass(FaultOutcome& outcome, const std::string& detector) const;

    const RunRecord& m_record;
    const faults::FaultLog& m_log;
    const RunQos& m_qos;
    std::map<uint32_t, judge::TimeSet> m_downs; //!< by server
    std::vector<std::string> m_classifiers;
    ClassReports m_reports;
    std::map<std::string, ModelInUse> m_models;
    uint32_t m_voters;
    RunSetting m_setting;
    SafetyVerdict m_safety;
    std::vector<IncidentTable> m_incidents;
    ClusterOutages m_outages;
    ClientFigures m_clients;
    std::map<uint32_t, ClientFigures> m_eachClient;
    std::vector<FaultOutcome> m_faults;
    std::vector<FaultOutcome> m_partitions;
    std::map<std::string, DetectorOutcome> m_detectors;
};

} // namespace ns3

#endif /* RUN_SUMMARY_H */
