// SPDX-License-Identifier: MIT
// The name of this header in older programs, also in those that use an installation.
#include "tendermint-proof-finder.h"
