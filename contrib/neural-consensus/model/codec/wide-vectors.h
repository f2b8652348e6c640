// SPDX-License-Identifier: MIT
#ifndef WIDE_VECTORS_H
#define WIDE_VECTORS_H

/**
 * Has a function compiled twice, with all that it calls: for any processor, and for those that
 * compute eight floats at once. Both give the same bits, since neither joins a product and a sum.
 */
#if defined(__x86_64__) && defined(__GNUC__) && !defined(__clang__)
#define NC_WIDE_VECTORS __attribute__((target_clones("default", "avx2"), flatten))
#else
#define NC_WIDE_VECTORS
#endif

#endif /* WIDE_VECTORS_H */
