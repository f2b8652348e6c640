// SPDX-License-Identifier: MIT

// What happened, in the verdicts and rows that the run has stored, and the figures of a run beside
// those of a second one.

/** What a reader looks for in a verdict. Words in capitals are errors. */
const KEY_PHRASES = new RegExp(`(${[
  /(?:not )?right for (?:the only fault|\d+ of \d+ faults)|\d+ false incidents?|\d+ suspicions?/,
  /[\d.]+ m?s of downtime|(?:the longest|open for) [\d.]+ m?s/,
  /\b[A-Z]{2,}(?: [A-Z]{2,})+|\b[A-Z]{6,}/,
].map(({ source }) => source).join("|")})`);

/** The columns of the table, as head and key. One that no row has is left out. */
const COLUMNS = [
  ["No.", "number"],
  ["At", "at"],
  ["For", "length"],
  ["Fault", "fault"],
  ["Suspected\nafter", "suspected_after"],
  ["Diagnosis, and when it was known", "incidents"],
  ["Right?", "outcome"],
  ["New leader\nafter", "new_leader_after"],
  ["Failover", "failover"],
  ["Longest pause\nof writes", "no_writes"],
  ["Late\nrequests", "late_requests"],
  ["Longest\nwait", "longest_wait"],
  ["Overlaps\nno.", "overlaps"],
];

/** If a detector is given, the verdicts on it bear its name. */
function tellVerdict(place, verdict, detector) {
  const card = place.append("p");
  const [, topic, text] = verdict.match(/(.*?): (.*)/);
  const isOnDetector = detector && ["Diagnosis", "False positives"].includes(topic);
  card.append("span").text(isOnDetector ? `${topic} of ${detector}: ` : `${topic}: `);
  text.split(KEY_PHRASES).forEach((part, i) => {
    card.append(i % 2 === 1 ? "b" : "span").classed("error", i % 2 === 1 && /^[A-Z]/.test(part)).text(part);
  });
}

/** A line for each incident of a row. Where a fault has no incident, it says why. */
function tellIncidents(cell, { incidents = [], outcome, why_not_scored: whyNotScored }) {
  incidents.forEach(({ diagnosis, known_after: known, counted_from_s: from, why }, i) => {
    const line = cell.append("div").attr("class", "incident");
    const words = line.append("span");
    words.append("span").classed("error", isError(diagnosis)).text(diagnosis);
    const reason = whyNotScored && i === 0 ? whyNotScored : why;
    if (diagnosis.startsWith("MISSED") || ["not scored", "false"].includes(outcome)) {
      words.append("span").attr("class", "quiet").text(` ${reason && `– ${reason}`}`);
    }
    const since = from == null ? "" : `, from ${from.toFixed(1)} s on`;
    line.append("span").attr("class", "quiet").text(known === "-" ? "" : `after ${known}${since}`);
  });
}

/** What the table says of a stored row, and the thing that a click on it chooses. */
function rowOf(run, detector, row) {
  const opened = run.incidents.filter((each) => each.detector === detector && Math.abs(each.start - row.start_s * SECOND) < 1);
  const natural = row.faults ?? []; // partitions that the network made
  const isTold = ({ title, faults }) => row.incidents[0].diagnosis.startsWith(title) &&
    (natural.length === 0 || faults.some((number) => natural.includes(number)));
  const thing = run.faults[row.number - 1] ?? opened.find(isTold) ?? opened[0];
  const overlaps = row.number ? run.overlapsOf(thing).map(({ number }) => number) : [];
  const number = row.number ?? (natural.join(", ") || undefined);
  const isTrue = !number && ["right", "repeated"].includes(row.outcome); // and no fault to be right about
  return {
    ...row,
    thing,
    number,
    at: `${row.start_s.toFixed(1)} s`,
    length: thing.isEndless ? "the rest" : `${(row.open_s || (row.end_s ?? thing.end / SECOND) - row.start_s).toFixed(1)} s`,
    outcome: isTrue ? "true" : row.outcome,
    overlaps: overlaps.length > 3 ? `${overlaps.length} faults` : overlaps.join(", ") || undefined,
  };
}

function tellFaults(place, run, course) {
  const { detector, rows: stored, remarks } = run.tableOf(course.detector);
  const rows = stored.map((row) => rowOf(run, detector, row));
  const columns = COLUMNS.filter(([, key]) => rows.some((row) => row[key] != null));
  const fillers = {
    fault: (cell, { fault }) => cell.append("button").attr("type", "button").attr("class", "link").text(fault),
    incidents: tellIncidents,
    outcome: (cell, { outcome }) => cell.attr("class", "outcome").append("span").text(outcome),
  };
  const fillFigure = (cell, row, key) => {
    cell.attr("class", isError(row[key]) ? "figure error" : "figure").text(row[key] === "-" ? "–" : row[key]);
  };
  const cellsOf = (row) => columns.map(([, key]) => (cell) => (fillers[key] ?? fillFigure)(cell, row, key));
  if (rows.length > 0) {
    const table = tableOf(place.node(), columns.map(([head]) => head), rows.map(cellsOf));
    table.node().parentElement.classList.toggle("long", rows.length > 60);
    table.selectAll("th").classed("figure", (_, i) => !fillers[columns[i][1]]);
    table.selectAll("tbody tr").data(rows.map(({ thing }) => thing)).attr("data-outcome", (_, i) => rows[i].outcome)
      .each((thing, i, lines) => lines[i].addEventListener("click", () => course.choose(thing, momentIn(thing), true)));
  }
  const [hasCosts, limit] = [rows.some((row) => row.late_requests), run.summary.clients?.latency_limit_s];
  const openings = (run.incidentLog ?? []).filter((event) => event.detector === detector && event.change === "opened");
  const merged = new Set(openings.map(({ incident }) => incident)).size;
  const explanations = [
    merged < openings.length &&
      `An incident counts each time that it opens, and incidents.csv merges these ${openings.length} into ${merged}.`,
    rows.some((row) => row.open_s) && "Without a fault, “For” is how long the incident was open.",
    rows.some((row) => row.incidents?.some((each) => each.counted_from_s)) &&
      "A diagnosis is timed from when its fault could show, such as the restart of its server.",
    run.injected.length === 0 && "No fault was injected.",
    rows.some((row) => row.suspected_after === "MISSED") && "A suspicion is MISSED if no observer had one in time.",
    hasCosts && `A request is late if it fails or waits over ${secondsInWords(limit)}.`,
    hasCosts && rows.some((row) => row.overlaps) &&
      "Where faults overlap, it counts for the one that removed the leader, or else for the latest.",
  ];
  [explanations.filter(Boolean).join(" "), ...remarks].forEach((text) => place.append("p").text(text));
}

/** The verdicts and the table of each run, for the chosen detector. */
function tellStory(course) {
  const hadFocus = document.activeElement.name;
  d3.selectAll("#verdicts > *, #faults > *").remove();
  course.runs.forEach((run, i) => {
    const { detector, verdicts } = run.tableOf(course.detector);
    const [column, place] = [d3.select("#verdicts").append("div"), d3.select("#faults").append("div")];
    if (course.runs.length > 1) {
      column.append("h3").text(`${run.name}: ${run.title}`);
    }
    const cards = column.append("div").attr("class", "cards");
    const isAlone = run.detectors.every((name) => name === detector);
    verdicts.forEach((each) => tellVerdict(cards, each, isAlone ? "" : detector));
    const heading = place.append("h3").text(`The faults${course.runs.length > 1 ? ` of ${run.name}` : ""}`);
    if (run.summary.brief.length > 1) {
      const select = heading.append("label").text(", as seen by ").append("select").attr("name", `detector-${i}`).node();
      select.append(...run.summary.brief.map((each) => new Option(each.detector)));
      select.value = detector;
      select.addEventListener("change", () => course.chooseDetector(select.value));
    } else if (detector) {
      heading.append("span").text(`, as seen by ${detector}`);
    }
    tellFaults(place, run, course);
  });
  document.getElementsByName(hadFocus)[0]?.focus();
}

/** What is the same for all detectors: the title, safety, notes, figures and commands. */
function tellRuns(runs) {
  const [run] = runs;
  const title = runs.length > 1 ? runs.map(({ name }) => name).join(" and ") : run.title;
  document.title = `${title} · neural-consensus`;
  d3.select("#title").text(title);
  const seconds = (time) => `${+(time / SECOND).toFixed(2)} s`;
  const time = `${seconds(run.end - run.begin)} of ${run.summary.real_time ? "real" : "simulated"} time`;
  const warmUp = run.begin > 0 ? ` after a warm-up of ${seconds(run.begin)}` : "";
  const watching = run.detectors.length > 0 ? `, watched by ${run.detectors.join(", ")}` : "";
  const acting = watching && !run.summary.acts_on ? " No detector acts." : "";
  const setting = `Run ${run.name}: ${time}${warmUp}${watching}.${acting}`;
  d3.select("#setting").text(runs.length > 1 ? "Two runs side by side." : setting);
  for (const { name, summary } of runs) {
    const { verdict = "not checked", text = "Safety: not checked." } = summary.safety ?? {};
    d3.select("#safety").append("p").attr("data-verdict", verdict).text(runs.length > 1 ? `${name}: ${text}` : text);
    d3.select("#commands").append("pre").text(summary.command || "consensus-scenario --config=summary.json");
  }
  const told = runs.flatMap(({ summary }) => summary.brief[0].remarks);
  const notes = new Set(runs.flatMap(({ summary }) => summary.notes ?? []).map((note) => `Note: ${note}`));
  [...notes].filter((note) => !told.includes(note)).forEach((note) => d3.select("#notes").append("p").text(note));
  tellNumbers(document.getElementById("numbers"), runs);
}

/** Figures of a run: name, value, and how to write it. */
function figuresOf({ summary, detectors, cluster, begin }) {
  const plain = (value) => String(+value.toPrecision(4));
  const percent = (value) => `${+(100 * value).toFixed(2)} %`;
  const { clients = { latency_s: {} } } = summary;
  const figures = [
    ["Uptime", cluster.uptime, percent],
    ["Longest failover", d3.max(summary.faults, (fault) => fault.failover_s), secondsInWords],
    ["Finished requests answered", clients.availability, percent],
    ["Answers per second", clients.throughput_per_s, plain],
    ["Median latency", clients.latency_s.p50, secondsInWords],
    ["99th percentile of latency", clients.latency_s.p99, secondsInWords],
    ["Longest latency", clients.latency_s.max, secondsInWords],
    ["Time that clients lose", clients.lost_s_per_hour, (value) => percent(value / 3600)],
    ["Latency that counts as lost time", clients.latency_limit_s, secondsInWords],
    ["Start-up", begin > 0 && cluster.startup_s === 0 ? null : cluster.startup_s, secondsInWords],
    ["Time without a leader", cluster.leaderless_s, secondsInWords],
    ["Leaders elected", cluster.elections_won, String],
    ["Longest pause between blocks", cluster.longest_pause_s, secondsInWords],
  ];
  for (const name of detectors) {
    figures.push([`False positives of ${name}`, summary.detectors[name].mistakes, String]);
  }
  return figures.filter(([, value]) => value !== undefined && value !== null);
}

/** One run's figures one beside the other, two runs' in a table with the differences. */
function tellNumbers(place, runs) {
  const all = runs.map(figuresOf);
  if (runs.length === 1) {
    const list = d3.select(place).append("dl");
    for (const [name, value, write] of all[0]) {
      const item = list.append("div");
      item.append("dt").text(name);
      item.append("dd").text(write(value));
    }
    return;
  }
  const names = [...new Set(all.flat().map(([name]) => name))];
  const rows = names.map((name) => {
    const [a, b] = all.map((figures) => figures.find(([each]) => each === name));
    const cells = [a, b].map((figure) => (figure ? figure[2](figure[1]) : ""));
    if (!a || !b) {
      return [name, ...cells, ""];
    }
    const isCount = a[2] === String;
    const isTiny = !isCount && Math.abs(b[1] - a[1]) < Math.abs(a[1]) / 1000;
    const difference = isTiny ? 0 : b[1] - a[1];
    const sign = difference > 0 ? "+" : difference < 0 ? "−" : "";
    return [name, ...cells, sign + a[2](Math.abs(difference))];
  });
  tableOf(place, ["", ...runs.map(({ name }) => name), "Difference"], rows);
}
