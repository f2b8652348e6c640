#!/usr/bin/env bash
# Installs the Debian packages that the project needs and that are not there yet.
# With --dev also what only checks need (formatting, linters, Doxygen, a browser, tshark), with --real also
# the consensus systems that run on simulated networks (doc/real-servers.md). Debian starts a service
# for some of them, which the project neither needs nor touches.
set -euo pipefail

packages=(
  g++ cmake ninja-build ccache mold git ca-certificates
  libns3-dev libboost-dev libboost-program-options-dev nlohmann-json3-dev libssl-dev
  libgoogle-perftools-dev
  libtorch-dev libopenblas0-serial
  libgtest-dev zlib1g-dev
  libhdf5-dev
  help2man
  node-d3
  libfuse3-dev fuse3 pkg-config
  snakemake python3-matplotlib python3-pandas python3-h5py python3-sklearn python3-xgboost
  python3-torch python3-networkx python3-lxml
)
developer_packages=(clang clang-format clang-tidy libclang-rt-14-dev doxygen libbenchmark-dev flake8 mypy time
  chromium chromium-driver python3-selenium tshark)
real_packages=(etcd-server openvswitch-common nats-server zookeeper default-jre-headless)

case "${1:-}" in
  "") ;;
  --dev) packages+=("${developer_packages[@]}") ;;
  --real) packages+=("${real_packages[@]}") ;;
  *) echo "install-deps.sh: unknown argument '$1', expected nothing, --dev or --real" >&2; exit 2 ;;
esac

# Reads apt's status lines, KIND:PACKAGE[:ARCHITECTURE]:PERCENT:TEXT.
show_progress() {
  local line shown="" step tenths
  while read -r line; do
    [[ $line =~ ^(dl|pm)status:.*:([0-9]+)[.,][0-9]+:(.*)$ ]] || continue
    step=${BASH_REMATCH[1]} tenths=$((10#${BASH_REMATCH[2]} / 10))
    if [ "$step$tenths" != "$shown" ]; then
      shown=$step$tenths
      echo "  ${BASH_REMATCH[2]} %: ${BASH_REMATCH[3]}"
    fi
  done
}

missing=()
for package in "${packages[@]}"; do
  status=$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null || true)
  [ "$status" = installed ] || missing+=("$package")
done
if [ ${#missing[@]} -eq 0 ]; then
  exit 0
fi

as_root=()
if [ "$(id -u)" -ne 0 ]; then
  command -v sudo >/dev/null || {
    echo "install-deps.sh: not root and no sudo; install these Debian packages: ${missing[*]}" >&2
    exit 2
  }
  as_root=(sudo)
fi
echo "Installing: ${missing[*]}"
echo "With all that they depend on, this can take some minutes."
"${as_root[@]}" apt-get update -qq
# Of all that apt says, a line for each tenth of the downloads and of the installation.
"${as_root[@]}" env DEBIAN_FRONTEND=noninteractive \
  apt-get install -y -qq --no-install-recommends -o APT::Status-Fd=1 "${missing[@]}" |
  show_progress
