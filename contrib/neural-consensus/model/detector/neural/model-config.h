#ifndef MODEL_CONFIG_H
#define MODEL_CONFIG_H

#include "ns3/neural-types.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace ns3::neural
{

/** What kind of network it is. */
enum class ModelType : uint8_t
{
    /** An LSTM encoder takes a window to a latent vector, a classifier names the class of that, and
     * an LSTM decoder reconstructs the window from it. */
    LSTM_AUTOENCODER,
    /** A GRU carries a state from row to row, a classifier names the class of that. */
    STREAMING
};

/** @return the names of all types, in order, as in options and files */
const std::vector<std::string>& ModelTypeNames();

/** @throws std::invalid_argument naming the text and the types that there are */
ModelType ParseModelType(const std::string& name);

/** Type and sizes of a network, whose inputs are features of a profile. */
struct ModelConfig
{
    ModelType type{ModelType::LSTM_AUTOENCODER};
    Profile profile{Profile::CORE};              //!< what the model sees
    std::vector<std::string> features;           //!< of it, by name; all where there are none
    std::size_t window{20};                      //!< rows until it may judge, 1..1000
    std::size_t hidden{64};                      //!< units of a recurrent layer, 1..1024
    std::size_t layers{2};                       //!< of encoder and decoder, 1..8
    std::size_t latent{32};                      //!< size of the latent vector, 1..1024
    std::vector<std::size_t> classifier{64, 32}; //!< hidden layers, at most 8, of 1..4096 units
    double dropout{0.2};                         //!< share dropped in training, 0..0.9
    bool hasCauses{false};                       //!< whether it also names a FailureCause
    bool isCentral{false}; //!< whether it may mix the rows of observers, which no server could

    /** @return how many logits it has: those of the classes, and then any of the causes */
    std::size_t Outputs() const
    {
        return CLASS_COUNT + (hasCauses ? CAUSE_COUNT : 0);
    }

    /** @return the names of the features that the model sees, in the order of its input */
    const std::vector<std::string>& Inputs() const;

    /** @throws std::invalid_argument naming the first value out of its range, and the range */
    void Validate() const;
};

bool operator==(const ModelConfig& a, const ModelConfig& b);

} // namespace ns3::neural

#endif /* MODEL_CONFIG_H */
