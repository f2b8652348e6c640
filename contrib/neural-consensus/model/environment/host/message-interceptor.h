#ifndef MESSAGE_INTERCEPTOR_H
#define MESSAGE_INTERCEPTOR_H

#include <algorithm>
#include <memory>
#include <vector>

namespace ns3
{

/**
 * Stands between the processes of a host and the wire: this is how byzantine behaviour becomes
 * really different bytes. What it sees and may change depends on the protocol: derive from
 * RaftInterceptor, HeartbeatInterceptor, or several of them.
 */
class MessageInterceptor
{
  public:
    virtual ~MessageInterceptor() = default;
};

/**
 * Those of a host's interceptors that speak one protocol, as its process asks them.
 * @tparam Protocol what a subclass of MessageInterceptor has to be to speak it
 */
template <typename Protocol>
class InterceptorChain
{
  public:
    /** @param interceptors all of the host, in the order in which they see a message */
    void Set(const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors)
    {
        m_links.clear();
        for (const std::shared_ptr<MessageInterceptor>& interceptor : interceptors)
        {
            if (auto link = std::dynamic_pointer_cast<Protocol>(interceptor))
            {
                m_links.push_back(std::move(link));
            }
        }
    }

    /** @return whether there is nobody to ask */
    bool IsEmpty() const
    {
        return m_links.empty();
    }

    /**
     * Asks one after the other.
     * @param ask calls an interceptor with the message; false to withhold it
     * @return whether nobody withheld it
     */
    template <typename Ask>
    bool Pass(Ask&& ask) const
    {
        const auto links = m_links; // what one of them does may end a fault, and so change the list
        return std::ranges::all_of(links, [&](const auto& link) { return ask(*link); });
    }

  private:
    std::vector<std::shared_ptr<Protocol>> m_links;
};

} // namespace ns3

#endif /* MESSAGE_INTERCEPTOR_H */
