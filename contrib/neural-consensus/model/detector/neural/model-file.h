#ifndef MODEL_FILE_H
#define MODEL_FILE_H

#include "calibration.h"
#include "model-config.h"
#include "model/detector/forecast/lateness-network.h"
#include "normaliser.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3::neural
{

/** One parameter of the network. */
struct StoredTensor
{
    std::string name;
    std::vector<int64_t> shape;
    std::vector<float> values; //!< row-major, as many as the shape says

    /** @return the number of values that a shape holds. */
    static std::size_t Size(const std::vector<int64_t>& shape);
};

/** All that a model file holds: enough to run the model, and to know where it comes from. */
struct StoredModel
{
    ModelConfig config;
    Normaliser normaliser{CORE_FEATURES};
    Calibration calibration;
    uint64_t seed{0};         //!< of the training
    std::size_t bestEpoch{0}; //!< of the training, whose weights these are
    std::vector<StoredTensor> tensors;
    //! Of the detector that decides on suspicions; nothing in files of version 4 and earlier.
    std::optional<forecast::LatenessNetwork::Weights> forecast;
    //! Whether the forecast decides for the detector `lstm`, too, and not only for `neural`
    bool forecastDecides{false};
    std::vector<StoredTensor> cluster; //!< of its ClusterNetwork, if it has one
};

/**
 * @param text JSON, as the key `report_rules` of a model file has it
 * @param rules those of the classes that the text does not name
 * @throws std::invalid_argument in one line
 */
ReportRules ParseReportRules(const std::string& text, ReportRules rules = DEFAULT_REPORT_RULES);

/** The latest version of the format, and the earliest that is read. */
constexpr uint32_t MODEL_FILE_VERSION = 11;
constexpr uint32_t EARLIEST_MODEL_FILE_VERSION = 3;

/** @return the bytes of a model file, as doc/design/models.md describes them; the same for the
 * same model. */
std::string EncodeModelFile(const StoredModel& model);

/**
 * Nothing in the bytes is trusted: sizes are checked before they are used, and a checksum covers
 * all.
 * @param bytes of a model file
 * @param name of the file, for messages
 * @throws std::runtime_error in one line that names the file and what was expected
 */
StoredModel DecodeModelFile(const std::string& bytes, const std::string& name);

/**
 * @param path of a model file of at most 256 MiB, or of one that came with the module, such as
 *        `models/core.ncm`
 * @throws std::runtime_error as DecodeModelFile(), and where the file cannot be read
 */
StoredModel ReadModelFile(const std::string& path);

} // namespace ns3::neural

#endif /* MODEL_FILE_H */
