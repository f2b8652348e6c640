// SPDX-License-Identifier: MIT
// The name of this header in older programs, also in those that use an installation.
#include "raft-proof-finder.h"
