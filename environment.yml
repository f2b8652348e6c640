# A compiler and all libraries for a machine without root: see doc/how-to/install.md. ns-3 is not in conda-forge.
name: neural-consensus
channels:
  - conda-forge
  - nodefaults
dependencies:
  # The build
  - gxx>=16
  - cmake>=4.4
  - ninja
  - pkg-config
  - git
  - libboost-devel
  - libutf8proc
  - nlohmann_json
  - openssl
  - zlib
  - libtorch=*=cpu*
  - nodejs>=26 # its npm fetches D3, for reports
  # The tools
  - python
  - lxml
  - matplotlib-base
  - networkx
  - pandas
  - python-dateutil
  - pyyaml
  - scipy
  - pytorch=*=cpu* # for models of your own
