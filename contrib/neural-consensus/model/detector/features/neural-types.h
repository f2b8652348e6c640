#ifndef NEURAL_TYPES_H
#define NEURAL_TYPES_H

#include "ns3/failure-class.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/**
 * @file
 * Vocabulary of the neural detector: classes, features and scores.
 */
namespace ns3::neural
{

using detection::CLASS_COUNT;
using detection::FailureClass;
using detection::FailureClassNames;
using detection::ParseFailureClass;

/**
 * How much a detector may see of a peer. The features of a profile begin with those of the one
 * before it, so that whoever knows more can serve who wants less.
 */
enum class Profile : uint8_t
{
    CORE,    //!< what arrives from the peer itself
    WITNESS, //!< also the pair's own past, the observer's health, and what other peers tell
    VITALS   //!< also what the peer tells of its own resources
};

/** @return the names of all profiles, in order: core, witness, vitals */
const std::vector<std::string>& ProfileNames();

/** @throws std::invalid_argument naming the text and the profiles that there are */
Profile ParseProfile(const std::string& name);

/** @return the names of a profile's features, in the order of a row; as columns in files */
const std::vector<std::string>& FeatureNames(Profile profile = Profile::CORE);

/**
 * Rules by which a class counts as one that could be told (doc/design/labels.md), as columns in
 * files: those of each profile, then those of version 2 of the corpus.
 */
constexpr std::array<const char*, 4> IDENTIFIABLE_COLUMNS{"identifiable_core",
                                                          "identifiable",
                                                          "identifiable_vitals",
                                                          "identifiable_v2"};

/** Whether a class could be told, by the rules of each of IDENTIFIABLE_COLUMNS. */
using Identifiable = std::array<bool, IDENTIFIABLE_COLUMNS.size()>;

/** @return the least profile that has all of these features; nothing where one is not known */
std::optional<Profile> ProfileOf(const std::vector<std::string>& features);

/** Features of the profile CORE. */
constexpr std::size_t CORE_FEATURES = 16;

/** The features of one peer at one tick that come from the peer's own messages. */
using FeatureRow = std::array<float, CORE_FEATURES>;

/** Which resource makes a peer slow, or is about to crash it. */
enum class FailureCause : uint8_t
{
    NONE, //!< the class has no cause, or the model names none
    PROCESSOR,
    MEMORY,
    DISK,
    LINK
};

constexpr std::size_t CAUSE_COUNT = 4; //!< without NONE

/** @return none, processor, memory, disk or link, as in files */
const std::string& FailureCauseName(FailureCause cause);

/** @return the cause behind a subtype of `slow` or `pre-failure` in labels.csv */
FailureCause CauseOfSubtype(const std::string& subtype);

/** @return the cause with the highest of CAUSE_COUNT logits */
FailureCause LikeliestCause(const float* logits);

/** @return whether the class is `slow` or `pre-failure` */
constexpr bool
HasCause(FailureClass failureClass)
{
    return failureClass == FailureClass::SLOW || failureClass == FailureClass::PRE_FAILURE;
}

/** Why a peer is reported as faulty. */
enum class ReportReason : uint8_t
{
    NONE,       //!< it is reported as healthy
    CLASSIFIER, //!< the classifier's evidence has added up
    SUSPICION,  //!< the forecast has suspected it for long
    DISK_ALARM  //!< the fixed rule for a disk that hangs, or is slow along with most others
};

/** @return none, classifier, suspicion or disk-alarm, as in files */
const std::string& ReportReasonName(ReportReason reason);

/** What the network says of one window. */
struct Scores
{
    float anomaly{0};                             //!< reconstruction error, above or equal to 0
    std::array<float, CLASS_COUNT> probability{}; //!< sums to 1
    FailureCause cause{FailureCause::NONE};       //!< if the peer should be slow
};

} // namespace ns3::neural

#endif /* NEURAL_TYPES_H */
