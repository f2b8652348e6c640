// SPDX-License-Identifier: MIT
#include "evaluation-pictures.h"

#include "model/codec/format.h"

#include <ostream>

namespace ns3::neural
{

namespace
{

// The square in which both pictures plot.
constexpr double PLOT_LEFT = 130;
constexpr double PLOT_TOP = 40;
constexpr double PLOT_SIDE = 432;

/** Shares from 0 to 1 become places in that square. */
double
PlotX(double share)
{
    return PLOT_LEFT + share * PLOT_SIDE;
}

double
PlotY(double share)
{
    return PLOT_TOP + (1 - share) * PLOT_SIDE;
}

std::string
SvgText(double x, double y, std::string_view text, std::string_view attributes = "")
{
    return Format(R"(<text x="{:.1f}" y="{:.1f}" {}>{}</text>)"
                  "\n",
                  x,
                  y,
                  attributes,
                  text);
}

constexpr const char* ALIGNED_RIGHT = R"(text-anchor="end")";

void
BeginPicture(std::ostream& out, const char* title, const char* xLabel, const char* yLabel)
{
    out << R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 590 530" width="590" )"
        << R"(font-family="sans-serif" font-size="12" text-anchor="middle">)" << '\n'
        << R"(<rect width="590" height="530" fill="white"/>)" << '\n'
        << SvgText(PlotX(0.5), 24, title, R"(font-size="15")")
        << SvgText(PlotX(0.5), PlotY(0) + 44, xLabel)
        << SvgText(-PlotY(0.5), 28, yLabel, R"x(transform="rotate(-90)")x");
}

void
DrawCurve(std::ostream& out,
          const Reliability& answers,
          const char* name,
          const char* colour,
          int row)
{
    std::string points;
    for (const auto& [weight, confidence, right] : answers.Bins())
    {
        if (weight > 0)
        {
            const double x = PlotX(confidence / weight);
            const double y = PlotY(right / weight);
            points += Format("{:.1f},{:.1f} ", x, y);
            out << Format(R"(<circle cx="{:.1f}" cy="{:.1f}" r="3.5" fill="{}">)", x, y, colour)
                << Format("<title>{:.0f} moments</title></circle>\n", weight);
        }
    }
    const auto error = answers.CalibrationError();
    out << Format(R"(<polyline points="{}" fill="none" stroke="{}"/>)", points, colour) << '\n'
        << SvgText(
               PlotX(0.03),
               PlotY(0.95 - 0.045 * row),
               Format("{}: {}", name, error ? Format("calibration error {:.3f}", *error) : "none"),
               Format(R"(text-anchor="start" fill="{}")", colour));
}

} // namespace

void
DrawConfusionMatrix(const Evaluation& evaluation, std::ostream& out)
{
    constexpr double CELL = 1.0 / CLASS_COUNT;
    const ConfusionMatrix& matrix = evaluation.all.windows.confusion;
    BeginPicture(out, "Share of each true class's moments, %", "class of the model", "true class");
    for (std::size_t row = 0; row < CLASS_COUNT; ++row)
    {
        const auto truth = static_cast<FailureClass>(row);
        const double middle = (static_cast<double>(row) + 0.5) * CELL;
        const double y = PlotY(1 - middle);
        const double support = matrix.Support(truth);
        out << SvgText(PlotX(0) - 8, y - 3, FailureClassNames()[row], ALIGNED_RIGHT)
            << SvgText(PlotX(0) - 8, y + 12, Format("n = {:.0f}", support), ALIGNED_RIGHT)
            << SvgText(PlotX(middle), PlotY(0) + 18, FailureClassNames()[row]);
        for (std::size_t column = 0; column < CLASS_COUNT && support > 0; ++column)
        {
            const double share = matrix.Count(truth, static_cast<FailureClass>(column)) / support;
            const double x = PlotX((static_cast<double>(column) + 0.5) * CELL);
            const double side = CELL * PLOT_SIDE - 2;
            out << Format(R"(<rect x="{:.1f}" y="{:.1f}" width="{:.1f}" height="{:.1f}" )"
                          R"(fill="#00568a" fill-opacity="{:.2f}"/>)",
                          x - side / 2,
                          y - side / 2,
                          side,
                          side,
                          0.04 + 0.96 * share)
                << SvgText(x,
                           y + 4,
                           Format("{:.1f}", 100 * share),
                           share > 0.5 ? R"(fill="white")" : "");
        }
    }
    out << "</svg>\n";
}

void
DrawReliability(const Evaluation& evaluation, std::ostream& out)
{
    BeginPicture(out,
                 "Reliability: a calibrated model lies on the diagonal",
                 "probability of the likeliest class",
                 "share of moments at which that class is right");
    for (const double share : {0.0, 0.2, 0.4, 0.6, 0.8, 1.0})
    {
        out << Format(R"(<path d="M{0} {2}H{1}M{3} {4}V{5}" stroke="#e0e0e0"/>)",
                      PlotX(0),
                      PlotX(1),
                      PlotY(share),
                      PlotX(share),
                      PlotY(0),
                      PlotY(1))
            << SvgText(PlotX(share), PlotY(0) + 18, Format("{}", share))
            << SvgText(PlotX(0) - 8, PlotY(share) + 4, Format("{}", share), ALIGNED_RIGHT);
    }
    out << Format(R"(<path d="M{} {}L{} {}" stroke="grey" stroke-dasharray="4"/>)",
                  PlotX(0),
                  PlotY(0),
                  PlotX(1),
                  PlotY(1));
    DrawCurve(out, evaluation.ofAll, "all moments", "#00568a", 0);
    DrawCurve(out, evaluation.ofFailures, "where a failure is likeliest", "#c2410c", 1);
    out << "</svg>\n";
}

} // namespace ns3::neural
