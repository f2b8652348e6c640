// SPDX-License-Identifier: MIT
#ifndef DERIVATIVE_H
#define DERIVATIVE_H

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>

namespace ns3::forecast
{

/**
 * A number that knows its derivatives by COUNT parameters (forward-mode differentiation): a formula
 * written for numbers yields its gradient, too.
 */
template <std::size_t COUNT>
struct Derivative
{
    double value{0};
    std::array<double, COUNT> by{};

    Derivative() = default;

    /** A constant; implicit, as numbers are in formulas. */
    Derivative(double constant) // NOLINT(google-explicit-constructor)
        : value(constant)
    {
    }

    /** @return the parameter of this index, as a variable */
    static Derivative Parameter(double value, std::size_t index)
    {
        Derivative made(value);
        made.by[index] = 1;
        return made;
    }

    /** @return f of this number, given f and its derivative there */
    Derivative Chain(double result, double slope) const
    {
        Derivative made(result);
        for (std::size_t i = 0; i < COUNT; ++i)
        {
            made.by[i] = slope * by[i];
        }
        return made;
    }

    friend Derivative Combine(double result,
                              const Derivative& a,
                              double byA,
                              const Derivative& b,
                              double byB)
    {
        Derivative made(result);
        for (std::size_t i = 0; i < COUNT; ++i)
        {
            made.by[i] = byA * a.by[i] + byB * b.by[i];
        }
        return made;
    }

    friend Derivative operator+(const Derivative& a, const Derivative& b)
    {
        return Combine(a.value + b.value, a, 1, b, 1);
    }

    friend Derivative operator-(const Derivative& a, const Derivative& b)
    {
        return Combine(a.value - b.value, a, 1, b, -1);
    }

    friend Derivative operator*(const Derivative& a, const Derivative& b)
    {
        return Combine(a.value * b.value, a, b.value, b, a.value);
    }

    friend Derivative operator/(const Derivative& a, const Derivative& b)
    {
        const double result = a.value / b.value;
        return Combine(result, a, 1 / b.value, b, -result / b.value);
    }

    friend Derivative exp(const Derivative& x)
    {
        constexpr double HIGHEST = 600; // beyond, products of results overflow
        const double result = std::exp(std::min(x.value, HIGHEST));
        return x.Chain(result, result);
    }

    friend Derivative log(const Derivative& x)
    {
        return x.Chain(std::log(x.value), 1 / x.value);
    }
};

} // namespace ns3::forecast

#endif /* DERIVATIVE_H */
