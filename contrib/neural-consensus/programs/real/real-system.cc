// SPDX-License-Identifier: MIT
#include "real-system.h"

#include "model/codec/format.h"
#include "model/codec/used-files.h"
#include "model/detector/neural/shipped-file.h"
#include "private-namespaces.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <set>
#include <stdexcept>
#include <sys/wait.h>
#include <unistd.h>

namespace ns3
{

namespace
{

/** The system's own starts quickest; others may be scripts that look for one. */
const char*
Python()
{
    constexpr const char* SYSTEMS = "/usr/bin/python3";
    return access(SYSTEMS, X_OK) == 0 ? SYSTEMS : "python3";
}

std::string
ReadAll(int descriptor)
{
    std::string text;
    char buffer[4096];
    ssize_t length = 0;
    while ((length = read(descriptor, buffer, sizeof(buffer))) > 0 ||
           (length < 0 && errno == EINTR))
    {
        text.append(buffer, static_cast<std::size_t>(std::max<ssize_t>(length, 0)));
    }
    return text;
}

std::string
LastLine(std::string text)
{
    while (!text.empty() && text.back() == '\n')
    {
        text.pop_back();
    }
    return text.substr(text.rfind('\n') + 1);
}

} // namespace

std::vector<std::string>
RealSystem::Names()
{
    std::set<std::string> names = neural::ShippedNames("systems", ".py");
    names.erase("run");
    names.erase("system");
    return {names.begin(), names.end()};
}

RealSystem::RealSystem(const std::string& name, uint32_t servers)
    : m_adapter(name),
      m_servers(servers)
{
    const std::vector<std::string> names = Names();
    const std::size_t colon = std::min(name.find(':'), name.size()); // before settings
    const std::string file = name.substr(0, colon);
    if (std::ranges::contains(names, file))
    {
        m_adapter = neural::ShippedFile("systems/" + file + ".py") + name.substr(colon);
    }
    else if (!std::filesystem::is_regular_file(file))
    {
        std::string known;
        for (const std::string& each : names)
        {
            known += each + ", ";
        }
        throw std::invalid_argument("option --servers: expected raft, tendermint, " + known +
                                    "or the file of an adapter, not \"" + name + "\"");
    }
    codec::NoteUsedFile(file);
}

std::string
RealSystem::DiskOf(uint32_t server)
{
    return Format("{}/s{}", PRIVATE_FOLDER, server);
}

std::vector<std::string>
RealSystem::Command(const std::vector<std::string>& part) const
{
    std::vector<std::string> command = {Python(),
                                        neural::ShippedFile("systems/run.py"),
                                        m_adapter,
                                        std::to_string(m_servers),
                                        PRIVATE_FOLDER};
    command.insert(command.end(), part.begin(), part.end());
    return command;
}

std::string
RealSystem::Run(const RealHost& host, const std::vector<std::string>& part) const
{
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0)
    {
        throw std::runtime_error(std::string("pipe: ") + std::strerror(errno));
    }
    const Descriptor output(ends[0]);
    Descriptor input(ends[1]);
    const Descriptor nothing(open("/dev/null", O_RDONLY | O_CLOEXEC));
    const pid_t process = host.Start(Command(part), {nothing.Get(), input.Get(), input.Get()});
    input = Descriptor();
    std::string said = LastLine(ReadAll(output.Get()));
    int status = 0;
    if (waitpid(process, &status, 0) != process || status != 0)
    {
        throw std::runtime_error(said);
    }
    return said;
}

} // namespace ns3
