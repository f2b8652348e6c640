# SPDX-License-Identifier: MIT
# The topologies that are compared with the drives of 2023: scripts/workflow.sh likeness.

likeness:
  topologies: [lte-driving, lte]
