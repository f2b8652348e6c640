// SPDX-License-Identifier: MIT
#ifndef WIDE_VECTORS_H
#define WIDE_VECTORS_H

/**
 * Has a function compiled twice, with all that it calls: for any processor, and for those that
 * compute eight floats at once. Both give the same bits, since neither joins a product and a sum.
 *
 * NC_WIDEST_VECTORS also uses sixteen floats, and joins them. Its last bits depend on the
 * processor, so it is only for code beside a BLAS, whose bits do so, too.
 */
#if defined(__x86_64__) && defined(__GNUC__) && !defined(__clang__)
#define NC_WIDE_VECTORS __attribute__((target_clones("default", "avx2"), flatten))
#define NC_WIDEST_VECTORS                                                                          \
    __attribute__((target_clones("default", "arch=x86-64-v3", "arch=x86-64-v4"), flatten))
#else
#define NC_WIDE_VECTORS
#define NC_WIDEST_VECTORS
#endif

#endif /* WIDE_VECTORS_H */
