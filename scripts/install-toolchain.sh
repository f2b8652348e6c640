#!/usr/bin/env bash
# SPDX-License-Identifier: MIT
# Usage: scripts/install-toolchain.sh FOLDER
# For a Debian without GCC 16 or CMake 4.4: installs those of conda-forge into FOLDER, with micromamba.
# Then put FOLDER/bin at the start of your PATH. Its compilers use Debian's headers and libraries.
set -euo pipefail
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec sed -n '1,2d; /^#/!q; s/^# \?//p' "$0"
[ $# = 1 ] || { echo "install-toolchain.sh: expected one folder" >&2; exit 2; }
command -v micromamba >/dev/null || { echo "install-toolchain.sh: needs the program micromamba" >&2; exit 2; }

prefix=$(realpath --canonicalize-missing "$1")
machine=$(uname -m)
get() { [ -d "$prefix/$1/bin" ] || micromamba create --yes --quiet --prefix "$prefix/$1" --channel conda-forge "$2"; }
# Apart, since the libraries that come with CMake would hide Debian's from the compiler.
get gcc "gxx_impl_linux-${machine/x86_/}=16"
get cmake cmake=4.4

mkdir -p "$prefix/bin"
ln -sf ../cmake/bin/{cmake,cpack,ctest} "$prefix/bin"
for compiler in cc c++ gcc g++; do
  real=$prefix/gcc/bin/$machine-conda-linux-gnu-$compiler
  {
    printf '#!/usr/bin/env bash\nexec '
    printf '%q ' "$real" --sysroot=/ -idirafter "/usr/include/$machine-linux-gnu" "-B/usr/lib/$machine-linux-gnu"
    echo '"$@"'
  } >"$prefix/bin/$compiler"
  chmod +x "$prefix/bin/$compiler"
  touch --reference="$real" "$prefix/bin/$compiler" # ccache knows a compiler by this time
done
echo "Installed. To use them: export PATH=$prefix/bin:\$PATH"
