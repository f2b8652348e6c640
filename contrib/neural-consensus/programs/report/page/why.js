// SPDX-License-Identifier: MIT

// Why an incident was opened, or why a fault was missed: each measurement around it, against its
// usual range and the other servers, and the model's score against its threshold.

const WHY = { width: 310, height: 92, left: 56, own: "#c2410c", other: "#8d979f", usual: "#cfe5d5" };

/** A chart of the time around an incident. Its series count milliseconds from the incident's start. */
function chartAround(place, incident, y, tickFormat, label) {
  const svg = place.append("svg").attr("viewBox", `0 0 ${WHY.width} ${WHY.height}`).attr("role", "img").attr("aria-label", label);
  const x = d3.scaleLinear(incident.shown.map((time) => time / SECOND), [WHY.left, WHY.width - 10]);
  const [bottom, top] = y.range([WHY.height - 20, 8]).range();
  const [start, end] = [incident.start, Math.min(incident.end, incident.shown[1])].map((time) => x(time / SECOND));
  svg.append("rect").attr("x", WHY.left).attr("y", top).attr("width", WHY.width - 10 - WHY.left).attr("height", bottom - top)
    .attr("fill", "#fff");
  svg.append("rect").attr("x", Math.max(start, WHY.left)).attr("y", top).attr("height", bottom - top)
    .attr("width", Math.max(end - Math.max(start, WHY.left), 1)).attr("fill", "#fdf3dc");
  svg.append("g").attr("transform", `translate(0,${bottom})`).call(d3.axisBottom(x).ticks(4).tickFormat((time) => `${time} s`));
  svg.append("g").attr("transform", `translate(${WHY.left},0)`).call(d3.axisLeft(y).ticks(2).tickFormat(tickFormat));
  if (incident.known >= 0) {
    const known = x(incident.known / SECOND);
    svg.append("line").attr("x1", known).attr("x2", known).attr("y1", top).attr("y2", bottom).attr("stroke", COLOUR.ink);
  }
  const line = d3.line().x(([time]) => x(incident.start / SECOND + time / 1000)).y(([, value]) => y(value));
  const draw = (series, colour, width) => svg.append("path").attr("d", line(series)).attr("fill", "none")
    .attr("stroke", colour).attr("stroke-width", width).attr("stroke-linecap", "round");
  return { svg, draw };
}

function drawMeasurement(place, incident, { text, unit, usual, own, others }) {
  const [lowest, highest] = d3.extent([...own.map(([, value]) => value), ...usual]);
  const least = lowest > highest / 2 && lowest < highest ? lowest - (highest - lowest) / 10 : 0;
  const highestOther = d3.max(Object.values(others).flat(), ([, value]) => value) ?? 0;
  // Another server's trouble must not flatten the line that the chart is about.
  const most = Math.max(highest, Math.min(highestOther, 2 * highest - least)) || 1;
  const y = d3.scaleLinear().domain([least, most]).nice(3).clamp(true);
  const tickFormat = (value) => `${+value.toPrecision(6)}${unit.length <= 2 ? ` ${unit}` : ""}`;
  const { svg, draw } = chartAround(place, incident, y, tickFormat, text);
  if (usual[1] != null) {
    svg.append("rect").attr("class", "usual").attr("x", WHY.left).attr("width", WHY.width - 10 - WHY.left)
      .attr("y", y(usual[1]) - 1.5).attr("height", y(usual[0]) - y(usual[1]) + 3).attr("fill", WHY.usual);
  }
  for (const [server, series] of Object.entries(others)) {
    draw(series, WHY.other, 0.8).attr("class", "other").append("title").text(`server ${server}`);
  }
  draw(own, WHY.own, 2).attr("class", "own");
}

/** A run has hardly any rows for a score near 0. */
function drawScore(place, incident, { series, threshold }) {
  const y = d3.scaleLinear();
  const { svg, draw } = chartAround(place, incident, y, String, "The model's score");
  const [from, to] = incident.shown.map((time) => (time - incident.start) / 1000);
  const told = new Map(series.map(([time, score]) => [Math.floor((time - from) / 200), score]));
  draw(d3.range(0, (to - from) / 200).map((step) => [from + 200 * step, told.get(step) ?? 0]), WHY.own, 2);
  svg.append("line").attr("x1", WHY.left).attr("x2", WHY.width - 10).attr("y1", y(threshold)).attr("y2", y(threshold))
    .attr("stroke", COLOUR.ink).attr("stroke-dasharray", "3 3");
}

function wordsOfScore({ highest, threshold }, isMissed) {
  const reached = highest >= 0.02 ? `reached ${highest.toFixed(2)}` : "stayed below 0.02";
  const verdict = !isMissed ? "" : highest > threshold
    ? " So a hold, another incident or a silent server kept it back." : " So the model did not react enough.";
  return `The model's score ${reached}. An incident opens above ${threshold.toFixed(2)}, the dashed line.${verdict}`;
}

function tellWhy(parent, incident) {
  const { explanations = [], score, confidence, outcome, title, server } = incident;
  const isMissed = outcome === "missed";
  if (explanations.length === 0 && !score) {
    return;
  }
  const place = parent.append("div").attr("class", "why");
  place.append("h3").text(isMissed ? "What the observers saw at most" : `Why “${title}” was opened`);
  for (const explanation of explanations) {
    const { text, share, own } = explanation;
    const words = place.append("p");
    words.append("b").text(text);
    words.append("span").text(share == null ? "" : ` (${Math.round(100 * share)} % of the evidence)`);
    if (own?.length > 0) {
      drawMeasurement(place, incident, explanation);
    }
  }
  if (explanations.some(({ own }) => own?.length > 0)) {
    const legend = place.append("p").attr("class", "legend");
    const entries = [[server ? `server ${server}` : "these paths", WHY.own], ["other servers", WHY.other], ["usual", WHY.usual],
      [isMissed ? "fault" : "incident", "#fdf3dc"]];
    entries.forEach(([text, colour]) => legend.append("span").text(text).append("i").style("background", colour).lower());
    legend.append("span").text(isMissed ? "" : "│ known");
  }
  if (score) {
    place.append("p").text(wordsOfScore(score, isMissed));
    drawScore(place, incident, score);
  }
  if (confidence != null) {
    place.append("p").text(`Confidence: ${Math.round(100 * confidence)} %, the share of incidents like this one that are right.`);
  }
}
