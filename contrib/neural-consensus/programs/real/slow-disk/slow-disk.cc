// SPDX-License-Identifier: MIT
/**
 * @file
 * neural-consensus-disk FOLDER MOUNTPOINT: shows a folder in a second place, where each write and
 * each sync waits. For how long comes from descriptor 3, a line each time it changes: microseconds,
 * or "stall" until the next line. Returns once the file system is there.
 */
#define FUSE_USE_VERSION 31

#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <dirent.h>
#include <fcntl.h>
#include <fuse.h>
#include <mutex>
#include <optional>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <thread>
#include <unistd.h>

namespace
{

constexpr int CONTROL = 3;

/** How long a write takes, which may change while it waits. */
class Latency
{
  public:
    void Set(std::optional<std::chrono::microseconds> latency)
    {
        const std::lock_guard lock(m_mutex);
        m_latency = latency;
        m_changed.notify_all();
    }

    void Wait()
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [this] { return m_latency.has_value(); });
        const auto latency = *m_latency;
        lock.unlock();
        if (latency.count() > 0)
        {
            std::this_thread::sleep_for(latency);
        }
    }

  private:
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::optional<std::chrono::microseconds> m_latency{0}; //!< nothing while it stalls
};

Latency g_latency;
int g_root = -1;

void
ReadControl()
{
    std::FILE* control = fdopen(CONTROL, "r");
    char line[64];
    while (control && std::fgets(line, sizeof(line), control))
    {
        if (std::strncmp(line, "stall", 5) == 0)
        {
            g_latency.Set({});
        }
        else
        {
            g_latency.Set(std::chrono::microseconds(std::atoll(line)));
        }
    }
}

/** @return a path below the root: FUSE's begin with a slash */
const char*
Below(const char* path)
{
    return path[1] == '\0' ? "." : path + 1;
}

/** @return what FUSE wants to hear of a call's result */
int
Answer(ssize_t result)
{
    return result < 0 ? -errno : static_cast<int>(result);
}

int
Open(const char* path, fuse_file_info* file, mode_t mode)
{
    const int descriptor = openat(g_root, Below(path), file->flags & ~O_DIRECT, mode);
    if (descriptor < 0)
    {
        return -errno;
    }
    file->fh = static_cast<uint64_t>(descriptor);
    return 0;
}

int
Handle(const fuse_file_info* file)
{
    return static_cast<int>(file->fh);
}

int
ReadFolder(const char* path, void* buffer, fuse_fill_dir_t fill)
{
    DIR* folder = fdopendir(openat(g_root, Below(path), O_RDONLY | O_DIRECTORY));
    if (!folder)
    {
        return -errno;
    }
    while (const dirent* entry = readdir(folder))
    {
        fill(buffer, entry->d_name, nullptr, 0, static_cast<fuse_fill_dir_flags>(0));
    }
    closedir(folder);
    return 0;
}

int
Truncate(const char* path, off_t size, const fuse_file_info* file)
{
    if (file)
    {
        return Answer(ftruncate(Handle(file), size));
    }
    const int descriptor = openat(g_root, Below(path), O_WRONLY);
    const int answer = Answer(descriptor < 0 ? -1 : ftruncate(descriptor, size));
    if (descriptor >= 0)
    {
        close(descriptor);
    }
    return answer;
}

fuse_operations
Operations()
{
    fuse_operations all{};
    all.init = [](fuse_conn_info*, fuse_config* config) -> void* {
        config->use_ino = 1;
        std::thread(ReadControl).detach();
        return nullptr;
    };
    all.getattr = [](const char* path, struct stat* status, fuse_file_info* file) {
        return Answer(file ? fstat(Handle(file), status)
                           : fstatat(g_root, Below(path), status, AT_SYMLINK_NOFOLLOW));
    };
    all.readdir = [](const char* path,
                     void* buffer,
                     fuse_fill_dir_t fill,
                     off_t,
                     fuse_file_info*,
                     fuse_readdir_flags) { return ReadFolder(path, buffer, fill); };
    all.open = [](const char* path, fuse_file_info* file) { return Open(path, file, 0); };
    all.create = [](const char* path, mode_t mode, fuse_file_info* file) {
        g_latency.Wait();
        file->flags |= O_CREAT;
        return Open(path, file, mode);
    };
    all.read = [](const char*, char* buffer, size_t size, off_t offset, fuse_file_info* file) {
        return Answer(pread(Handle(file), buffer, size, offset));
    };
    all.write = [](const char*, const char* data, size_t size, off_t offset, fuse_file_info* file) {
        g_latency.Wait();
        return Answer(pwrite(Handle(file), data, size, offset));
    };
    all.fsync = [](const char*, int isDataOnly, fuse_file_info* file) {
        g_latency.Wait();
        return Answer(isDataOnly ? fdatasync(Handle(file)) : fsync(Handle(file)));
    };
    all.release = [](const char*, fuse_file_info* file) { return Answer(close(Handle(file))); };
    all.truncate = [](const char* path, off_t size, fuse_file_info* file) {
        g_latency.Wait();
        return Truncate(path, size, file);
    };
    all.fallocate = [](const char*, int mode, off_t offset, off_t size, fuse_file_info* file) {
        g_latency.Wait();
        return Answer(fallocate(Handle(file), mode, offset, size));
    };
    all.unlink = [](const char* path) {
        g_latency.Wait();
        return Answer(unlinkat(g_root, Below(path), 0));
    };
    all.rmdir = [](const char* path) {
        g_latency.Wait();
        return Answer(unlinkat(g_root, Below(path), AT_REMOVEDIR));
    };
    all.mkdir = [](const char* path, mode_t mode) {
        g_latency.Wait();
        return Answer(mkdirat(g_root, Below(path), mode));
    };
    all.rename = [](const char* from, const char* to, unsigned flags) {
        g_latency.Wait();
        return Answer(renameat2(g_root, Below(from), g_root, Below(to), flags));
    };
    all.link = [](const char* from, const char* to) {
        g_latency.Wait();
        return Answer(linkat(g_root, Below(from), g_root, Below(to), 0));
    };
    all.symlink = [](const char* target, const char* path) {
        g_latency.Wait();
        return Answer(symlinkat(target, g_root, Below(path)));
    };
    all.readlink = [](const char* path, char* buffer, size_t size) {
        const ssize_t length = readlinkat(g_root, Below(path), buffer, size - 1);
        buffer[length < 0 ? 0 : length] = '\0';
        return length < 0 ? -errno : 0;
    };
    all.chmod = [](const char* path, mode_t mode, fuse_file_info*) {
        return Answer(fchmodat(g_root, Below(path), mode, 0));
    };
    all.chown = [](const char* path, uid_t user, gid_t group, fuse_file_info*) {
        return Answer(fchownat(g_root, Below(path), user, group, AT_SYMLINK_NOFOLLOW));
    };
    all.utimens = [](const char* path, const timespec times[2], fuse_file_info*) {
        return Answer(utimensat(g_root, Below(path), times, AT_SYMLINK_NOFOLLOW));
    };
    all.statfs = [](const char*, struct statvfs* status) {
        return Answer(fstatvfs(g_root, status));
    };
    return all;
}

} // namespace

int
main(int argc, char* argv[])
{
    if (argc != 3)
    {
        std::fputs("usage: neural-consensus-disk FOLDER MOUNTPOINT\n", stderr);
        return 2;
    }
    g_root = open(argv[1], O_RDONLY | O_DIRECTORY);
    if (g_root < 0)
    {
        std::perror(argv[1]);
        return 1;
    }
    umask(0); // files get the mode that was asked for
    char* arguments[] = {argv[0], argv[2], nullptr};
    const fuse_operations operations = Operations();
    return fuse_main(2, arguments, &operations, nullptr);
}
