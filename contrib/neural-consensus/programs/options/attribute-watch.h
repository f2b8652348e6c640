// SPDX-License-Identifier: MIT
#ifndef ATTRIBUTE_WATCH_H
#define ATTRIBUTE_WATCH_H

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Finds the attributes of the command line that have no effect: the run creates no object of their
 * type, or gives its objects other values. It sees the objects that are created while it lives.
 */
class AttributeWatch
{
  public:
    /** @param name TYPE::ATTRIBUTE, whose default the user has set; the next watch takes it */
    static void Expect(const std::string& name);

    /** The type of the simulator has to be chosen by now. */
    AttributeWatch();

    /** Gets TYPE::ATTRIBUTE, and why it has no effect. */
    using Listener = std::function<void(const std::string& name, const std::string& reason)>;

    /**
     * Reports such attributes of the types whose objects all exist before a run, such as devices
     * and applications. To be called once they exist.
     * @param mayUseTcp false if the run opens no TCP socket later, so the types of TCP count, too
     * @param listener is called at time 0
     */
    void ReportAtStart(bool mayUseTcp, const Listener& listener);

    /** Prints a line for each other such attribute, with the option that sets its value. */
    void Warn(const std::string& program) const;

  private:
    struct Usage;
    class ConstructionHook;

    std::vector<std::shared_ptr<Usage>> m_usages;
};

} // namespace ns3

#endif /* ATTRIBUTE_WATCH_H */
