// SPDX-License-Identifier: MIT
#ifndef LAYERS_H
#define LAYERS_H

#include "model-file.h"

#include <span>

/**
 * @file
 * The layers of the networks that run without LibTorch. They take their weights from the tensors
 * of a model file, and throw std::invalid_argument if one is missing or has another shape.
 */
namespace ns3::neural
{

using Values = std::vector<float>;

/** @return the values of the tensor with this name and shape */
const Values& FindTensor(const std::vector<StoredTensor>& tensors,
                         const std::string& name,
                         const std::vector<std::size_t>& shape);

/** A matrix, laid out so that its product with a vector becomes vector instructions. */
class Matrix
{
  public:
    /** The given values are [outputs, inputs]. */
    Matrix(const Values& given, std::size_t outputs, std::size_t inputs);

    /** Adds the product with the inputs to the outputs. */
    void AddProduct(const float* inputs, float* outputs) const;

  private:
    std::size_t m_inputs;
    std::size_t m_outputs;
    Values m_weights; //!< by block of outputs, then input, then output
};

/** A linear layer. */
class Dense
{
  public:
    /** Takes `name`.weight, [outputs, inputs], and `name`.bias. */
    Dense(const std::vector<StoredTensor>& tensors,
          const std::string& name,
          std::size_t inputs,
          std::size_t outputs);

    void Run(const float* inputs, Values& outputs) const;

    /** Adds offsets to the first outputs. */
    void Shift(std::span<const float> offsets);

  private:
    Values m_bias;
    Matrix m_weights;
};

/** A gated recurrent unit (Cho et al. 2014), whose input is as large as its state. */
class Gru
{
  public:
    /** Takes the layers `gates` and `recurrence`. */
    Gru(const std::vector<StoredTensor>& tensors, std::size_t hidden);

    /** Computes the next state, which may take the place of the one before. */
    void Advance(const float* input, const float* before, float* after);

  private:
    std::size_t m_hidden;
    Dense m_gates;      //!< what the input adds to reset, update and candidate
    Dense m_recurrence; //!< what the state adds to them
    Values m_fromInput;
    Values m_fromState;
};

void Rectify(Values& values);

} // namespace ns3::neural

#endif /* LAYERS_H */
