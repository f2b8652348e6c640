#ifndef CLASS_OFFSETS_H
#define CLASS_OFFSETS_H

#include "ns3/neural-types.h"

#include <array>
#include <vector>

namespace ns3::neural
{

/** What is added to the logits of the classes. */
using ClassOffsets = std::array<float, CLASS_COUNT>;

/** How often each class occurs; sums to 1. */
using ClassShares = std::array<double, CLASS_COUNT>;

/** What a network said of a row, and what was true. */
struct JudgedRow
{
    std::array<float, CLASS_COUNT> probability{}; //!< sums to 1
    std::array<float, CLASS_COUNT> truth{};       //!< chance of each class; sums to 1
    float weight{1};                              //!< rows that it stands for
};

/**
 * A network that learns from classes weighted up, or drawn equally often, takes them for as
 * frequent as it met them. Offsets put that right: with them, each class is expected as often as it
 * occurs, which is where the likelihood of the truth is highest.
 * @param rows that were not learnt from, as frequent by class as they will be
 * @return the offsets, that of the first class 0
 */
ClassOffsets FitClassOffsets(const std::vector<JudgedRow>& rows);

/** @return how often each class was true; none is left at 0 */
ClassShares CountShares(const std::vector<JudgedRow>& rows);

/**
 * How often classes occur where nobody knows the truth, by expectation maximisation (Saerens,
 * Latinne & Decaestecker 2002). It takes peers of a class to look as they did where the network
 * learnt; only how many there are may differ.
 * @param rows whose truth is not read, with the probabilities that hold for the shares `learnt`
 * @param learnt how often classes occurred where the network comes from, all above 0
 */
ClassShares EstimateShares(const std::vector<JudgedRow>& rows, const ClassShares& learnt);

/**
 * @param probability of each class
 * @param offsets on the logarithms
 * @return how much speaks for each class with these offsets; only ratios mean something
 */
std::array<float, CLASS_COUNT> Weigh(const std::array<float, CLASS_COUNT>& probability,
                                     const ClassOffsets& offsets);

/** @return the class for which the most speaks with these offsets; the first one in a tie */
FailureClass NameClass(const std::array<float, CLASS_COUNT>& probability,
                       const ClassOffsets& offsets);

} // namespace ns3::neural

#endif /* CLASS_OFFSETS_H */
