# SPDX-License-Identifier: MIT
# The version, also of the package and in summary.json. CITATION.cff and CHANGES.md repeat it.
set(nc_version 0.2.0)
