// SPDX-License-Identifier: MIT
#ifndef ADAPT_OPTIONS_H
#define ADAPT_OPTIONS_H

#include "model/detector/learning/fine-tuning.h"

#include <boost/program_options/options_description.hpp>
#include <string>
#include <vector>

namespace ns3
{

/** The options of the program adapt-detector. */
struct AdaptOptions
{
    std::string config;
    std::string model;
    std::vector<std::string> data;
    std::vector<std::string> heartbeats;
    std::string known{"auto"};
    std::string forecast;
    std::string cluster;
    std::string only;
    std::vector<std::string> rehearsed;
    std::vector<std::string> holds;
    std::string split{"train"};
    std::string out;
    std::string card;
    neural::FineTuning::Settings tuning;
    bool checksOnly{false};
    bool showsRehearsal{false};
    bool quiet{false};
};

/** @return the help, and a parser that writes into `options` */
boost::program_options::options_description Describe(AdaptOptions& options);

/** @throws std::exception if an option is missing, two conflict, or an input would be replaced */
void Validate(const AdaptOptions& options);

} // namespace ns3

#endif /* ADAPT_OPTIONS_H */
