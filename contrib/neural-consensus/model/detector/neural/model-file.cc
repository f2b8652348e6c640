#include "model-file.h"

#include "model/codec/format.h"
#include "model/codec/json-text.h"
#include "model/codec/missing-file.h"
#include "shipped-file.h"

#include "ns3/nanoseconds.h"

#include <algorithm>
#include <bit>
#include <boost/crc.hpp>
#include <boost/endian/conversion.hpp>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <ranges>
#include <set>
#include <stdexcept>
#include <string_view>

namespace ns3::neural
{

namespace
{

using nlohmann::json;

// 0x0a, 0x0d 0x0a and 0x1a tell transfers that changed line ends, as in PNG.
constexpr std::string_view MAGIC{"NCMODEL\r\n\x1a\n", 11};
constexpr std::size_t WORD = sizeof(uint32_t);
constexpr std::size_t PREFIX = MAGIC.size() + 2 * WORD;
constexpr std::uintmax_t MAX_FILE_BYTES = 256ULL << 20;
constexpr const char* PROJECT = "neural-consensus";

void
PutWord(std::string& bytes, uint32_t word)
{
    boost::endian::native_to_little_inplace(word);
    bytes.append(reinterpret_cast<const char*>(&word), WORD);
}

uint32_t
GetWord(const std::string& bytes, std::size_t at)
{
    return boost::endian::load_little_u32(reinterpret_cast<const unsigned char*>(&bytes[at]));
}

uint32_t
Checksum(const std::string& bytes, std::size_t count)
{
    boost::crc_32_type crc;
    crc.process_bytes(bytes.data(), count);
    return crc.checksum();
}

/**
 * Up to version 9, a model may have rates in place of rules: the evidence against a healthy peer
 * reaches h at a rate of exp(intercept - slope h) an hour.
 */
ReportRules
RulesOfAlarmRates(const json& rates)
{
    constexpr double PER_HOUR = 0.05; // for one of five classes and one of four peers
    ReportRules rules{};
    for (std::size_t i = 1; i < CLASS_COUNT; ++i)
    {
        const auto slope = rates.at(i).at("slope").get<double>();
        if (!(slope > 0))
        {
            throw std::invalid_argument("alarm_rates: expected slopes above 0");
        }
        const double threshold =
            (rates.at(i).at("intercept").get<double>() - std::log(PER_HOUR)) / slope;
        rules[i].threshold = std::clamp(threshold, 1.0, HIGHEST_REPORT_THRESHOLD);
        rules[i].memory = rules[i].threshold + 4;
    }
    return rules;
}

/** @throws as ModelOf() */
Calibration
CalibrationOf(const json& header)
{
    Calibration calibration;
    const json& shares = header.at("class_shares");
    const json& offsets = header.at("class_offsets");
    const json& naming = header.at("naming_offsets");
    for (const json* each : {&shares, &offsets, &naming})
    {
        if (each->size() != CLASS_COUNT)
        {
            throw std::invalid_argument(
                "class_shares, class_offsets, naming_offsets: expected one for each class");
        }
    }
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        calibration.classShares[i] = shares[i].get<double>();
        if (!(calibration.classShares[i] > 0 && calibration.classShares[i] <= 1))
        {
            throw std::invalid_argument("class_shares: expected numbers above 0 and up to 1");
        }
        calibration.classOffsets[i] = offsets[i].get<float>();
        calibration.namingOffsets[i] = naming[i].get<float>();
    }
    calibration.anomalyThreshold = header.at("anomaly_threshold").get<double>();
    if (!(std::isfinite(calibration.anomalyThreshold) && calibration.anomalyThreshold >= 0))
    {
        throw std::invalid_argument("anomaly_threshold: expected a finite number from 0");
    }
    calibration.reportRules = header.contains("report_rules")
                                  ? ParseReportRules(header.at("report_rules").dump())
                                  : RulesOfAlarmRates(header.at("alarm_rates"));
    const json holds = header.value("holds_s", json::object());
    for (const auto& [cause, seconds] : holds.items())
    {
        SetHold(calibration.holds, cause, seconds.dump());
    }
    return calibration;
}

json
CausesOf(const ModelConfig& config)
{
    json names = json::array();
    for (std::size_t i = 1; config.hasCauses && i <= CAUSE_COUNT; ++i)
    {
        names.push_back(FailureCauseName(static_cast<FailureCause>(i)));
    }
    return names;
}

json
HeaderOf(const StoredModel& model, const std::vector<StoredTensor>& stored)
{
    json tensors = json::array();
    for (const StoredTensor& tensor : stored)
    {
        tensors.push_back({{"name", tensor.name}, {"shape", tensor.shape}});
    }
    const ModelConfig& config = model.config;
    json sizes{{"window", config.window},
               {"hidden", config.hidden},
               {"classifier", config.classifier},
               {"dropout", config.dropout}};
    if (config.type == ModelType::LSTM_AUTOENCODER)
    {
        sizes["layers"] = config.layers;
        sizes["latent"] = config.latent;
    }
    json header{
        {"project", PROJECT},
        {"type", ModelTypeNames()[static_cast<std::size_t>(config.type)]},
        {"config", sizes},
        {"features", config.Inputs()},
        {"classes", FailureClassNames()},
        {"causes", CausesOf(config)},
        {"forecast_decides", model.forecastDecides},
        {"normaliser", {{"mean", model.normaliser.Mean()}, {"scale", model.normaliser.Scale()}}},
        {"class_shares", model.calibration.classShares},
        {"class_offsets", model.calibration.classOffsets},
        {"naming_offsets", model.calibration.namingOffsets},
        {"anomaly_threshold", model.calibration.anomalyThreshold},
        {"seed", model.seed},
        {"best_epoch", model.bestEpoch},
        {"tensors", tensors}};
    for (std::size_t i = 1; i < CLASS_COUNT; ++i)
    {
        const ReportRule& rule = model.calibration.reportRules[i];
        header["report_rules"][FailureClassNames()[i]] = {{"begin", rule.begin},
                                                          {"threshold", rule.threshold},
                                                          {"end", rule.end},
                                                          {"memory", rule.memory}};
    }
    for (std::size_t i = 0; model.calibration.holds != Holds{} && i < HOLD_CAUSES.size(); ++i)
    {
        header["holds_s"][HOLD_CAUSES[i]] = InSeconds(model.calibration.holds[i]);
    }
    return header;
}

/** @throws json::exception or std::exception saying what is wrong; the caller names the file */
StoredModel
ModelOf(const json& header)
{
    StoredModel model;
    model.config.features = header.at("features").get<std::vector<std::string>>();
    const auto profile = ProfileOf(model.config.features);
    if (!profile || header.at("classes") != json(FailureClassNames()))
    {
        throw std::invalid_argument("expected the features and classes of this version");
    }
    const json causes = header.value("causes", json::array());
    model.config.hasCauses = !causes.empty();
    if (causes != CausesOf(model.config))
    {
        throw std::invalid_argument("expected the causes of this version, or none");
    }
    model.forecastDecides = header.value("forecast_decides", false);
    model.config.profile = *profile;
    if (model.config.features == FeatureNames(*profile))
    {
        model.config.features.clear();
    }
    model.config.type = ParseModelType(header.at("type").get<std::string>());
    const json& config = header.at("config");
    // Through doubles, so that a negative or huge number meets the range check, not a wrap-around.
    const auto size = [](const json& value) {
        const double number = value.get<double>();
        return number >= 0 && number <= 1e9 ? static_cast<std::size_t>(number) : SIZE_MAX;
    };
    model.config.window = size(config.at("window"));
    model.config.hidden = size(config.at("hidden"));
    model.config.classifier.clear();
    for (const json& units : config.at("classifier"))
    {
        model.config.classifier.push_back(size(units));
    }
    if (model.config.type == ModelType::LSTM_AUTOENCODER)
    {
        model.config.layers = size(config.at("layers"));
        model.config.latent = size(config.at("latent"));
    }
    model.config.dropout = config.at("dropout").get<double>();
    model.config.Validate();

    const json& normaliser = header.at("normaliser");
    model.normaliser = Normaliser(normaliser.at("mean").get<std::vector<float>>(),
                                  normaliser.at("scale").get<std::vector<float>>());
    if (model.normaliser.Mean().size() != model.config.Inputs().size())
    {
        throw std::invalid_argument("normaliser: expected a mean and a scale of each feature");
    }
    model.calibration = CalibrationOf(header);
    model.seed = header.at("seed").get<uint64_t>();
    model.bestEpoch = header.at("best_epoch").get<std::size_t>();
    std::set<std::string> names;
    for (const json& each : header.at("tensors"))
    {
        StoredTensor tensor;
        tensor.name = each.at("name").get<std::string>();
        tensor.shape = each.at("shape").get<std::vector<int64_t>>();
        if (!names.insert(tensor.name).second)
        {
            throw std::invalid_argument("tensor " + tensor.name + ": expected once");
        }
        model.tensors.push_back(std::move(tensor));
    }
    return model;
}

/** Reads the tensors' values, which fill the bytes from `at` to `end` exactly. */
void
ReadValues(const std::string& bytes, std::size_t at, std::size_t end, StoredModel& model)
{
    for (StoredTensor& tensor : model.tensors)
    {
        const std::size_t count = StoredTensor::Size(tensor.shape);
        if (count > (end - at) / WORD)
        {
            throw std::invalid_argument("tensor " + tensor.name + ": expected more values");
        }
        tensor.values.resize(count);
        for (float& value : tensor.values)
        {
            value = std::bit_cast<float>(GetWord(bytes, at));
            at += WORD;
            if (!std::isfinite(value))
            {
                throw std::invalid_argument("tensor " + tensor.name + ": expected finite values");
            }
        }
    }
    if (at != end)
    {
        throw std::invalid_argument(Format("expected {} bytes less of values", end - at));
    }
}

constexpr const char* FORECAST = "forecast";
constexpr std::string_view CLUSTER_PREFIX = "cluster.";

/** Tensors of the file: the classifier's, the cluster network's, and last the forecast. */
std::vector<StoredTensor>
TensorsOf(const StoredModel& model)
{
    std::vector<StoredTensor> tensors = model.tensors;
    for (const auto& [name, shape, values] : model.cluster)
    {
        tensors.push_back({std::string(CLUSTER_PREFIX) + name, shape, values});
    }
    if (model.forecast)
    {
        const std::vector<float> values = forecast::LatenessNetwork::Flat(*model.forecast);
        tensors.push_back({FORECAST, {static_cast<int64_t>(values.size())}, values});
    }
    return tensors;
}

/** Takes the weights of the forecast out of the tensors. */
void
TakeForecast(StoredModel& model, uint32_t version)
{
    const auto found = std::ranges::find_if(model.tensors, [](const StoredTensor& tensor) {
        return tensor.name == FORECAST;
    });
    if (found != model.tensors.end())
    {
        using forecast::LatenessNetwork;
        model.forecast = version == 5   ? LatenessNetwork::Widened(found->values, 31, 32)
                         : version == 6 ? LatenessNetwork::Widened(found->values, 56, 32)
                                        : LatenessNetwork::Shaped(found->values);
        model.tensors.erase(found);
    }
}

/** Takes the tensors of the cluster network out of the others. */
void
TakeCluster(StoredModel& model)
{
    const auto isOfCluster = [](const StoredTensor& tensor) {
        return tensor.name.starts_with(CLUSTER_PREFIX);
    };
    for (const auto& [name, shape, values] : model.tensors | std::views::filter(isOfCluster))
    {
        model.cluster.push_back({name.substr(CLUSTER_PREFIX.size()), shape, values});
    }
    std::erase_if(model.tensors, isOfCluster);
    if (!model.cluster.empty() && model.config.profile != Profile::VITALS)
    {
        throw std::invalid_argument("a cluster network: expected the profile vitals");
    }
}

/**
 * Files of version 3 have tensors for the length of healthy silences, which no detector uses.
 */
void
DropSilences(StoredModel& model)
{
    const auto isOne = [](const StoredTensor& tensor) {
        return tensor.name.starts_with("silence_");
    };
    std::erase_if(model.tensors, isOne);
}

} // namespace

ReportRules
ParseReportRules(const std::string& text, ReportRules rules)
{
    const json all = json::parse(text, nullptr, false);
    if (!all.is_object())
    {
        throw std::invalid_argument("report rules: expected JSON with a rule for each class");
    }
    const auto& names = FailureClassNames();
    for (const auto& [name, rule] : all.items())
    {
        const auto found = std::find(names.begin() + 1, names.end(), name);
        if (found == names.end())
        {
            throw std::invalid_argument("report rules: expected classes of faults, not " + name);
        }
        const auto number = [&](const std::string& key, double above) {
            if (!rule.contains(key) || !rule.at(key).is_number() || rule.at(key) <= above)
            {
                throw std::invalid_argument("report rules: expected JSON with a number " + key +
                                            (above == 0 ? " above 0" : "") + " for " + name);
            }
            return rule.at(key).get<double>();
        };
        rules[found - names.begin()] = {number("begin", -HUGE_VAL),
                                        number("threshold", 0),
                                        number("end", -HUGE_VAL),
                                        number("memory", 0)};
    }
    return rules;
}

std::size_t
StoredTensor::Size(const std::vector<int64_t>& shape)
{
    std::size_t size = 1;
    for (const int64_t extent : shape)
    {
        if (extent < 0 || (extent > 0 && size > MAX_FILE_BYTES / static_cast<std::size_t>(extent)))
        {
            return SIZE_MAX;
        }
        size *= static_cast<std::size_t>(extent);
    }
    return size;
}

std::string
EncodeModelFile(const StoredModel& model)
{
    const std::vector<StoredTensor> tensors = TensorsOf(model);
    const std::string header = HeaderOf(model, tensors).dump();
    std::string bytes(MAGIC);
    PutWord(bytes, MODEL_FILE_VERSION);
    PutWord(bytes, static_cast<uint32_t>(header.size()));
    bytes += header;
    for (const StoredTensor& tensor : tensors)
    {
        for (const float value : tensor.values)
        {
            PutWord(bytes, std::bit_cast<uint32_t>(value));
        }
    }
    PutWord(bytes, Checksum(bytes, bytes.size()));
    return bytes;
}

StoredModel
DecodeModelFile(const std::string& bytes, const std::string& name)
{
    const auto fail = [&name](const std::string& reason) {
        throw std::runtime_error("model file " + name + ": " + reason);
    };
    const std::size_t common = std::min(bytes.size(), MAGIC.size());
    if (bytes.empty() || bytes.compare(0, common, MAGIC, 0, common) != 0)
    {
        fail("not a model of this project, expected a file written by train-detector");
    }
    if (bytes.size() < PREFIX + WORD)
    {
        fail(Format("truncated, expected at least {} bytes", PREFIX + WORD));
    }
    const uint32_t version = GetWord(bytes, MAGIC.size());
    if (version < EARLIEST_MODEL_FILE_VERSION || version > MODEL_FILE_VERSION)
    {
        fail("format version " + std::to_string(version) + ", expected " +
             std::to_string(EARLIEST_MODEL_FILE_VERSION) + " to " +
             std::to_string(MODEL_FILE_VERSION));
    }
    const std::size_t end = bytes.size() - WORD;
    const std::size_t headerSize = GetWord(bytes, MAGIC.size() + WORD);
    if (headerSize > end - PREFIX)
    {
        fail(Format("truncated, expected a header of {} bytes", headerSize));
    }
    if (GetWord(bytes, end) != Checksum(bytes, end))
    {
        fail("truncated or corrupt, expected a matching checksum");
    }
    try
    {
        const std::string_view text = std::string_view(bytes).substr(PREFIX, headerSize);
        codec::CheckNesting(text);
        const json header = json::parse(text);
        StoredModel model = ModelOf(header);
        ReadValues(bytes, PREFIX + headerSize, end, model);
        if (version == 3)
        {
            DropSilences(model);
        }
        TakeForecast(model, version);
        TakeCluster(model);
        return model;
    }
    catch (const json::exception& e)
    {
        fail(std::string("malformed header, expected the fields of this version: ") + e.what());
    }
    catch (const std::exception& e)
    {
        fail(std::string("malformed, ") + e.what());
    }
    return {};
}

StoredModel
ReadModelFile(const std::string& path)
{
    const std::string found = OwnOrShippedFile(path);
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(found, error);
    std::ifstream file(found, std::ios::binary);
    if (error || !file)
    {
        throw std::runtime_error("cannot read model file " + path +
                                 ": expected a file written by train-detector" +
                                 codec::IfMissing(found));
    }
    if (size > MAX_FILE_BYTES)
    {
        throw std::runtime_error(
            Format("model file {}: expected at most {} MiB", path, MAX_FILE_BYTES >> 20));
    }
    std::string bytes(static_cast<std::size_t>(size), '\0');
    file.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    bytes.resize(static_cast<std::size_t>(file.gcount()));
    return DecodeModelFile(bytes, path);
}

} // namespace ns3::neural
