# SPDX-License-Identifier: MIT
# The default detector on the recordings of phones: scripts/workflow.sh phones.

phones:
  model: models/core.ncm
  stretch_s: 600 # the length of the stretches that the bootstrap draws
