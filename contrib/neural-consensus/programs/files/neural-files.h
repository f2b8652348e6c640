// SPDX-License-Identifier: MIT
#ifndef NEURAL_FILES_H
#define NEURAL_FILES_H

#include "chosen-files.h"

#include "ns3/neural-failure-detector.h"
#include "ns3/neural-observer.h"

#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/**
 * What neural detectors see and say: observations.csv, labels-symptom.csv, silences.csv and
 * verdicts.csv, as far as they are chosen.
 */
class NeuralFiles
{
  public:
    /** Throws where a file cannot be written. */
    explicit NeuralFiles(const ChosenFiles& files);

    void Watch(Ptr<NeuralObserver> observer);
    void AddVerdict(const std::string& detector, const NeuralVerdict& verdict);

    /** Completes the files. */
    void Commit();

  private:
    void OnObservation(Time time,
                       uint32_t observer,
                       uint32_t target,
                       const std::vector<float>& row);
    void OnSilence(uint32_t observer,
                   uint32_t target,
                   NeuralObserver::SilenceScope scope,
                   const neural::Silence& silence);

    std::unique_ptr<RowWriter> m_verdictFile;
    std::unique_ptr<RowWriter> m_observationFile;
    std::unique_ptr<RowWriter> m_symptomFile;
    std::unique_ptr<RowWriter> m_silenceFile;
    uint64_t m_shortSilences{0}; //!< so far
    std::string m_row;           //!< reused
};

} // namespace ns3

#endif /* NEURAL_FILES_H */
