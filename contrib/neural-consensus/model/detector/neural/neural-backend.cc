#include "neural-backend.h"

#include "forecast-factory.h"
#include "scorer-factory.h"
#include "shipped-file.h"

#include <cstdlib>
#include <dlfcn.h>
#include <filesystem>
#include <iostream>
#include <stdexcept>

namespace ns3::neural
{

namespace fs = std::filesystem;

namespace
{

/**
 * ns-3's Python bindings take each string in a module that looks like "lib*.so" for a dependency,
 * and fail if it is missing. So the string here begins with something else.
 */
fs::path
LibraryName()
{
    return fs::path("./libneural-consensus-torch.so").filename();
}

/** The reference BLAS makes LibTorch 8 to 10 times slower, and nothing else would tell. */
void
WarnOfReferenceBlas(void* library)
{
    const std::string blas = FileOf(dlsym(library, "sgemm_"));
    const auto mentions = [&blas](const char* name) {
        return blas.find(name) != std::string::npos;
    };
    if (mentions("/blas/") && !mentions("openblas") && !mentions("atlas") && !mentions("mkl"))
    {
        std::cerr << "neural-consensus: LibTorch uses the reference BLAS (" << blas
                  << "), which is 8 to 10 times slower than OpenBLAS; "
                     "on Debian install libopenblas0-serial"
                  << std::endl;
    }
}

/**
 * Looks near this library first, so that a build never picks up another one's backend. A build has
 * it beside this library, an installation in a folder of its own, since no program links it. What
 * an installation has in both places is of an earlier version beside this library.
 */
void*
OpenLibrary()
{
    const std::string self = FileOf(reinterpret_cast<const void*>(&LoadBackend));
    const fs::path folder = fs::path(self).parent_path();
    fs::path file = LibraryName();
    std::error_code error;
    for (const fs::path& place :
         {folder / LibraryName(), folder / "neural-consensus" / LibraryName()})
    {
        if (!self.empty() && fs::exists(place, error))
        {
            file = place;
        }
    }
    // OpenMP reads this when it is loaded. By default its threads spin for milliseconds while they
    // wait for each other, which on a busy machine takes the processor from the one they wait for.
    setenv("OMP_WAIT_POLICY", "passive", 0);
    // LibTorch calls thousands of functions; to find all at once takes .2 s.
    void* library = dlopen(file.c_str(), RTLD_LAZY | RTLD_LOCAL);
    if (library == nullptr)
    {
        const char* reason = dlerror();
        const std::string remedy =
#ifdef NC_IN_TREE
            "./ns3 configure finds LibTorch or says how to get it, and ./ns3 build builds with it "
#else
            "scripts/build.sh programs builds with LibTorch, or says how to get it "
#endif
            "(doc/how-to/install.md); --detector=neural works without";
        throw std::runtime_error(file.has_parent_path()
                                     ? "LibTorch cannot be loaded (" +
                                           std::string(reason ? reason : file.c_str()) +
                                           "): " + remedy
                                     : "this needs LibTorch, which this build lacks: " + remedy);
    }
    return library;
}

Backend&
OpenBackend()
{
    void* library = OpenLibrary();
    const auto abi = reinterpret_cast<BackendAbiFunction>(dlsym(library, BACKEND_ABI_SYMBOL));
    const auto make = reinterpret_cast<BackendFunction>(dlsym(library, BACKEND_SYMBOL));
    if (abi == nullptr || make == nullptr || abi() != BACKEND_ABI)
    {
        const std::string found = abi == nullptr ? "none" : std::to_string(abi());
        dlclose(library);
        throw std::runtime_error(LibraryName().string() + " has interface version " + found +
                                 ": expected " + std::to_string(BACKEND_ABI) +
                                 ", built together with this program");
    }
    WarnOfReferenceBlas(library);
    return *make();
}

/** Before main(), as ns-3 registers its types. */
[[maybe_unused]] const bool KNOWS_SCRIPTS = [] {
    SetForeignForecasts([](const std::string& path) {
        return IsScript(path) ? LoadBackend().LoadForecast(path) : nullptr;
    });
    return true;
}();

} // namespace

Backend&
LoadBackend()
{
    // Where it throws, the next call tries again.
    static Backend& backend = OpenBackend();
    return backend;
}

} // namespace ns3::neural
