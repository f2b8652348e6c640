// SPDX-License-Identifier: MIT

// What happened in words and numbers: each fault with who noticed it and what clients felt, and the
// figures of a run, beside those of a second one.

/** How soon observers suspected the server: 0.21 s (4 of 4). */
function noticed(notice) {
  if (!notice || notice.observers === 0) {
    return "";
  }
  const count = `${notice.noticed} of ${notice.observers}`;
  return notice.first_s === null ? "not at all" : `${inWords(notice.first_s * SECOND)} (${count})`;
}

/** The same with the median observer first, as a run prints it: 0.30 s; 0.21 s (4 of 4). Slow is not down. */
function suspectedBy(run, name, fault, notice) {
  const median = notice?.median_s == null ? "–" : inWords(notice.median_s * SECOND);
  const text = notice?.noticed > 0 ? `${median}; ${noticed(notice)}` : noticed(notice);
  const isMistake = run.mistakes.some(({ detector, target, start }) => {
    return detector === name && target === fault.server && start >= fault.start && (fault.end < 0 || start < fault.end);
  });
  return text && notice.first_s !== null && isMistake ? `${text}, a false positive` : text;
}

/** The class that observers reported longest, and how soon if it was the right one. */
function namedBy(notice) {
  if (!notice?.reported) {
    return noticed(notice); // older summaries have only the time
  }
  if (notice.reported !== notice.class) {
    return `${notice.reported} (wrong)`;
  }
  return `${notice.reported} ${notice.first_s === null ? "already before" : `after ${noticed(notice)}`}`;
}

/** Who led when a fault began, and who took over. */
function succession(run, fault) {
  const before = run.leaderAt(fault.start - 1);
  const end = fault.end < 0 ? run.end : Math.min(fault.end + 5 * SECOND, run.end);
  const next = run.elections.find(({ time }) => time > fault.start && time < end);
  const led = before ? `server ${before}` : "none";
  if (next) {
    return `${led}, then server ${next.server} after ${inWords(next.time - fault.start)}`;
  }
  return run.leaderAt(end - 1) === before ? `${led}, all along` : `${led}, then none`;
}

/** The time until the next leader's first commit, of a fault in the summary: 1.30 s: 1.20 s + 0.10 s. */
function failoverOf({ failover_s: all, detection_s: detection, election_s: election, failover_done: isDone }) {
  const seconds = (value) => inWords(value * SECOND);
  if (isDone === false) {
    return "not before the end of the run";
  }
  return all ? `${seconds(all)}: ${seconds(detection)} + ${seconds(election)}` : "";
}

/** How long clients waited for what they asked for, or still waited for, during a fault. */
function felt(run, fault) {
  const end = fault.end < 0 ? run.end : fault.end;
  const asked = run.operations.filter((each) => {
    return each.call < end && (each.took < 0 ? each.call >= fault.start : each.call + each.took > fault.start);
  });
  const answered = asked.map(({ took }) => took).filter((took) => took >= 0);
  if (asked.length === 0) {
    return "";
  }
  const lost = asked.filter((each) => each.took < 0 && !run.isOpen(each)).length;
  const usual = answered.length > 0 ? `${inWords(d3.median(answered))}, up to ${inWords(d3.max(answered))}` : "";
  return [usual, lost > 0 ? `${lost} of ${asked.length} got no answer` : ""].filter(Boolean).join("; ");
}

/** The verdict on safety, which older summaries do not have. */
function tellSafety(place, run, course) {
  const { verdict = "not checked", text = "Safety: not checked." } = run.summary.safety ?? {};
  d3.select(place).append("p").attr("data-verdict", verdict).text(course.runs.length > 1 ? `${run.name}: ${text}` : text);
}

/** What each detector makes of the verdicts of all observers, beside the truth. */
function tellIncidents(place, run, course) {
  const MOST = 100;
  for (const name of new Set((run.incidents ?? []).map(({ detector }) => detector))) {
    // The truth knows no change of a route, so an incident without a fault need not be wrong.
    const own = run.incidents.filter(({ detector }) => detector === name)
      .map((row) => row.truth === "wrong: no fault" ? { ...row, outcome: "", truth: "no injected fault" } : row);
    const openings = (run.incidentLog ?? []).filter(({ detector, change }) => detector === name && change === "opened");
    const spells = d3.group(openings, ({ incident }) => incident);
    const rows = own.slice(0, MOST).map(({ start, end, diagnosis, truth, incident }) => {
      const count = spells.get(incident)?.length;
      const breaks = count > 1 ? `, in ${count} spells` : "";
      const text = `${(start / SECOND).toFixed(1)} to ${(end / SECOND).toFixed(1)} s${breaks}`;
      return [{ text, choose: () => course.choose(run, undefined, start, true) }, diagnosis ? withServer(diagnosis) : "–", truth];
    });
    if (own.length > MOST) {
      rows.push(["", `${own.length - MOST} more are in incidents.csv`, ""]);
    }
    const table = tableOf(place, [course.runs.length > 1 ? run.name : "Time", `Diagnosis by ${name}`, "Right or wrong"], rows);
    table.selectAll("tbody tr").attr("data-outcome", (_, i) => own[i].outcome);
  }
}

function tellFaults(place, run, course) {
  // The summary scores injected faults only, in their order.
  const injected = run.faults.filter(({ detail }) => detail !== "cause=no-path");
  const partitions = run.faults.length - injected.length;
  if (partitions > 0) {
    d3.select(place).append("p").text(
      `The network itself left servers without a path ${partitions === 1 ? "once" : `${partitions} times`}, ` +
      "as when they are out of range or a relay is down. The drawing below shows these partitions.");
  }
  if (injected.length === 0) {
    d3.select(place).append("p").text(partitions > 0 ? "No fault was injected." : "Nothing was broken in this run.");
    return;
  }
  const MOST = 100; // rows that somebody reads
  const classifiers = run.incidents ? [] : Object.keys(run.verdicts);
  const hasFailovers = run.summary.faults.some((fault) => fault.failover_s || fault.failover_done === false);
  const head = [
    "Fault",
    "At",
    "For",
    ...run.detectors.map((name) => `Suspected by ${name} after: median; first`),
    ...classifiers.map((name) => `Class reported by ${name}`),
    ...(run.hasLeaders ? ["Leader"] : []),
    ...(hasFailovers ? [`Failover: until ${run.system} asks for votes + election`] : []),
    ...(run.summary.clients ? ["Clients' wait: median, longest"] : []),
  ];
  const rows = injected.slice(0, MOST).map((fault, i) => {
    const { suspected = {}, named, named_by: by } = run.summary.faults[i] ?? {};
    return [
      { text: fault.title, choose: () => course.choose(run, fault, fault.start, true) },
      `${(fault.start / SECOND).toFixed(2)} s`,
      fault.end < 0 ? "the rest" : inWords(fault.end - fault.start),
      ...run.detectors.map((name) => suspectedBy(run, name, fault, suspected[name])),
      ...classifiers.map((name) => namedBy(by ? by[name] : named)),
      ...(run.hasLeaders ? [succession(run, fault)] : []),
      ...(hasFailovers ? [failoverOf(run.summary.faults[i] ?? {})] : []),
      ...(run.summary.clients ? [felt(run, fault)] : []),
    ];
  });
  tableOf(place, head, rows);
  if (injected.length > MOST) {
    d3.select(place).append("p").text(`${injected.length - MOST} more faults are in the drawing below.`);
  }
}

/** Figures of a run: name, value, and how to write it. */
function figuresOf({ summary, detectors, cluster, begin }) {
  const seconds = (value) => inWords(value * SECOND);
  const plain = (value) => String(+value.toPrecision(4));
  const percent = (value) => `${+(100 * value).toFixed(2)} %`;
  const { clients = { latency_s: {} } } = summary;
  const failovers = summary.faults.filter((fault) => fault.failover_done !== false).map((fault) => fault.failover_s);
  const figures = [
    ["Uptime", cluster.uptime, percent],
    ["Longest failover", d3.max(failovers), seconds],
    ["Finished requests answered", clients.availability, percent],
    ["Answers per second", clients.throughput_per_s, plain],
    ["Median latency", clients.latency_s.p50, seconds],
    ["99th percentile of latency", clients.latency_s.p99, seconds],
    ["Longest latency", clients.latency_s.max, seconds],
    ["Time that clients lose", clients.lost_s_per_hour, (value) => percent(value / 3600)],
    ["Latency that counts as lost time", clients.latency_limit_s, seconds],
    ["Start-up", begin > 0 && cluster.startup_s === 0 ? null : cluster.startup_s, seconds],
    ["Time without a leader", cluster.leaderless_s, seconds],
    ["Leaders elected", cluster.elections_won, String],
    ["Longest pause between blocks", cluster.longest_pause_s, seconds],
  ];
  for (const name of detectors) {
    figures.push([`False positives of ${name}`, summary.detectors[name].mistakes, String]);
  }
  return figures.filter(([, value]) => value !== undefined && value !== null);
}

/** What would mislead a reader of the figures, each note once. */
function tellNotes(place, runs) {
  for (const note of new Set(runs.flatMap(({ summary }) => summary.notes ?? []))) {
    d3.select(place).append("p").text(`${note}.`);
  }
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
    tellNotes(place, runs);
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
  tellNotes(place, runs);
}
