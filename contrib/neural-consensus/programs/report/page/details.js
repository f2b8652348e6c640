// SPDX-License-Identifier: MIT

// What is known of the thing that was chosen: a fault, an incident, a server, a suspicion with the
// heartbeats before it, or an operation with its way through the servers.

const during = ({ start, end, run }, decimals) =>
  `from ${exactly(start, decimals)} on, ${end < run.end ? `for ${inWords(end - start)}` : "to the end of the run"}`;

/** What a server has signed, by the rule of the proof against it (doc/design/evidence.md). */
const OFFENCES = {
  "double-vote": "two different votes",
  "two-leaders": "votes for two leaders",
  "false-certificate": "a certificate without valid votes",
  "two-entries": "two different entries",
  "false-acknowledgement": "an acknowledgement of more entries than the leader had sent",
  "double-proposal": "two different proposals",
};

class Details {
  constructor(place, course) {
    this.place = d3.select(place);
    this.course = course;
  }

  draw() {
    const { choice, runs } = this.course;
    this.place.selectAll("*").remove();
    const shows = {
      fault: this.#showFault,
      incident: this.#showIncident,
      suspicion: this.#showSuspicion,
      mistake: this.#showMistake,
      congestion: this.#showCongestion,
      operation: this.#showOperation,
      server: this.#showServer,
    };
    if (choice?.type) {
      this.heading = this.place.append("h2");
      this.#say(runs.length > 1 && `In the run ${choice.run.name}.`);
      shows[choice.type].call(this, choice.run, choice);
    } else {
      this.#say("Click on a row of the table, a server or anything in the timeline to see its details here. " +
        "Drag the timeline to move it, and zoom with Ctrl and the wheel.");
    }
  }

  #say(...sentences) {
    sentences.filter(Boolean).forEach((sentence) => this.place.append("p").text(sentence));
  }

  #showFault(run, fault) {
    const { detector, rows } = run.tableOf(this.course.detector);
    const row = rows.find(({ number }) => number === fault.number) ?? {};
    const figures = run.summary.faults[run.injected.indexOf(fault)] ?? {};
    const { suspected = {}, failover_s: failover, detection_s: detection } = figures;
    const overlaps = run.overlapsOf(fault).map(({ number, title }) => `${title} (${number})`);
    const settings = fault.detail.replace(/\d+\.\d{5,}/g, (number) => +(+number).toPrecision(4)).replaceAll(",", ", ");
    this.heading.text(`Fault ${fault.number}: ${fault.title}`);
    this.#say(
      `It holds ${during(fault, 3)}.${settings && ` Settings: ${settings}.`}`,
      ...(row.incidents ?? []).map(({ diagnosis, why }) => `Diagnosis by ${detector}: ${diagnosis}. ${why}`),
      row.incidents?.every(({ why }) => why !== row.why_not_scored) && row.why_not_scored && `Not scored. ${row.why_not_scored}`,
      ...(fault.failureClass === "byzantine" ? this.#proofsAgainst(run, fault) : []),
      failover && detection != null &&
        `The failover took ${secondsInWords(failover)}, of which ${secondsInWords(detection)} passed until a server asked for votes.`,
      overlaps.length > 0 && `It overlaps ${overlaps.slice(0, 8).join(", ")}${overlaps.length > 8 ? " and more" : ""}.`,
    );
    const isOwn = (incident) => incident.detector === detector && incident.faults.includes(fault.number);
    d3.groups(run.incidents.filter(isOwn), ({ title }) => title).slice(0, 2)
      .forEach(([, [first]]) => tellWhy(this.place, first));
    const notices = Object.entries(suspected).filter(([, { observers }]) => observers > 0).map(([name, notice]) => {
      return [name, `${notice.noticed} of ${notice.observers}`, secondsInWords(notice.first_s), secondsInWords(notice.median_s)];
    });
    if (notices.length > 0) {
      tableOf(this.place.node(), ["Suspected by", "pairs", "first", "median"], notices);
    }
  }

  #showIncident(run, incident) {
    const { detector, title, outcome, why, known, faults } = incident;
    const titles = faults.flatMap((number) => run.faults[number - 1]?.title ?? []).join(", ");
    this.heading.text(outcome === "missed" ? `MISSED: ${titles}` : title);
    this.#say(
      `The detector ${detector} ${outcome === "missed" ? "misses" : "reports"} this ${during(incident, 1)}.`,
      known >= 0 && `The incident got these words at ${exactly(known, 1)}.`,
      outcome !== "missed" && titles && `It is ${outcome === "repeated" ? "a repetition" : outcome} about ${titles}.`,
      why,
      ...(incident.proven ? this.#proofsAgainst(run, incident) : []),
    );
    tellWhy(this.place, incident);
  }

  /** A sentence for each offence that was first proven during a fault or an incident, or within 5 s of it. */
  #proofsAgainst(run, { server, start, end }) {
    // An incident can begin with the step of the diagnosis after its proof.
    const isOwn = ({ accused, time }) => accused === server && time >= start - SECOND && time <= end + 5 * SECOND;
    return run.proofs.filter(isOwn).map(({ time, observer, rule, term, index }) => {
      const place = run.system === "Tendermint" ? `at height ${term}, in round ${index}`
        : `in term ${term}${+index > 0 ? `, at index ${index}` : ""}`;
      return `Proof: from ${exactly(time, 3)} on, server ${observer} can show that server ${server} has signed ` +
        `${OFFENCES[rule] ?? rule} ${place}.`;
    });
  }

  #showCongestion(run, span) {
    this.heading.text(slownessOf(span.place));
    this.#say(`It is slow ${during(span, 1)}, without a fault.`);
  }

  #showServer(run, { server }) {
    const { moment, observer: chosen } = this.course;
    const { detector } = run.tableOf(this.course.detector);
    const faults = run.faultsAt(moment).filter((fault) => fault.server === server || fault.links.flat().includes(server));
    this.heading.text(`Server ${server} at ${exactly(moment, 3)}`);
    this.#say(`Role: ${run.roleAt(server, moment).role}. Faults: ${faults.map(({ title }) => title).join(", ") || "none"}.`);
    const watching = run.servers.filter((id) => run.verdicts[detector]?.[`${id}>${server}`]);
    const rows = [["all live", watching], ...watching.map((id) => [`server ${id}`, [id]])].map(([name, observers]) => {
      const verdict = run.verdictAt(detector, server, observers, moment);
      return [name, likeliestOf(verdict)[0] ?? "no verdict", verdict.anomaly?.toPrecision(2) ?? "–"];
    });
    if (watching.length > 0) {
      const table = tableOf(this.place.node(), ["Observer", `Likeliest by ${detector}`, "Anomaly"], rows);
      table.selectAll("tbody tr").style("font-weight", (_, i) => (watching[i - 1] === chosen ? 600 : null));
    }
  }

  /** A drawing with a scale of time over [from, to], and its height. */
  #chart(from, to, height, unit) {
    const width = 320;
    const svg = this.place.append("svg").attr("viewBox", `0 0 ${width} ${height}`);
    const x = d3.scaleLinear([from, to], [50, width - 12]);
    const axis = d3.axisBottom(x).ticks(3).tickFormat((each) => `${+(each / unit.size).toFixed(3)} ${unit.name}`);
    svg.append("g").attr("transform", `translate(0,${height - 20})`).call(axis);
    return { svg, x };
  }

  #showMistake(run, mistake) {
    const { observer, target, start } = mistake;
    const suspicion = Run.overlapIn(run.suspicions, mistake) ?? mistake;
    this.heading.text(`False positive: server ${observer} suspects server ${target}`);
    this.#say(
      `This is wrong ${during(mistake)}: server ${target} was up, and could be reached.`,
      suspicion.start < start && `The suspicion had begun ${inWords(start - suspicion.start)} before.`,
    );
    this.#explain(run, suspicion);
    this.#showBeats(run, mistake, suspicion.start < start ? "false" : "suspected");
  }

  #showSuspicion(run, suspicion) {
    const mistake = Run.overlapIn(run.mistakes, suspicion);
    this.heading.text(`Server ${suspicion.observer} suspects server ${suspicion.target}`);
    this.#say(
      `It does so ${during(suspicion)}.`,
      mistake && `From ${exactly(mistake.start, 3)} on, this is a false positive.`,
    );
    this.#explain(run, suspicion);
    this.#showBeats(run, suspicion, "suspected");
  }

  /** Says what led to a suspicion. */
  #explain(run, { detector, start, level, reason }) {
    const faults = run.faultsAt(start).map((fault) => `${fault.title}, begun ${inWords(start - fault.start)} before`);
    this.#say(
      reason ? `The ${reason} of ${detector} decided it.` : `The level of ${detector} had reached ${level}.`,
      `Faults at its start: ${faults.join("; ") || "none"}.`,
    );
  }

  /** Draws the heartbeats from before the last one that arrived, or from a restart since then. */
  #showBeats(run, { observer, target, start }, label) {
    const beats = run.heartbeatsOf(observer, target);
    const arrived = beats.filter(({ sent, delay }) => delay >= 0 && sent + delay <= start);
    const arrivals = arrived.map(({ sent, delay }) => sent + delay).sort(d3.ascending);
    const restarts = [target, observer].map((server) => ({ server, ago: start - run.restartBefore(server, start) }))
      .filter(({ ago }) => ago < Math.max(start - (arrivals.at(-1) ?? start), 2 * SECOND));
    this.#say(...restarts.map(({ server, ago }) => `Server ${server} had restarted ${inWords(ago)} before.`));
    if (arrivals.length === 0) {
      this.#say(run.hasHeartbeats ? "No heartbeat had arrived." : "The run has no heartbeats (--heartbeat-trace).");
      return;
    }
    const usual = d3.median(d3.pairs(arrivals.slice(-20), (a, b) => b - a));
    const silence = start - arrivals.at(-1);
    this.#say(`The last heartbeat had arrived ${inWords(silence)} before${usual ? `; usual gaps were ${inWords(usual)}` : ""}.`);
    const before = Math.max(2 * SECOND, 1.4 * Math.min(silence, ...restarts.map(({ ago }) => ago)));
    this.#drawBeats(beats.filter(({ sent }) => sent >= start - before && sent <= start + SECOND / 2), start, before, label);
  }

  #drawBeats(beats, start, before, label) {
    const { svg, x } = this.#chart(-before, before / 4, 90, { size: SECOND, name: "s" });
    for (const [y, text] of [[14, "sent"], [50, "arrived"]]) {
      svg.append("text").attr("y", y + 4).attr("font-size", 11).text(text);
    }
    for (const { sent, sequence, delay } of beats) {
      const line = svg.append("line").attr("x1", x(sent - start)).attr("y1", 14);
      const isLost = delay < 0;
      line.attr("x2", x(sent + Math.max(delay, 0) - start)).attr("y2", isLost ? 28 : 50);
      line.attr("stroke", isLost ? COLOUR.ink : COLOUR.data).attr("stroke-width", 1.5);
      line.attr("stroke-dasharray", isLost ? "2 2" : null);
      line.append("title").text(`${sequence}: ${isLost ? "lost" : `took ${inWords(delay)}`}`);
    }
    svg.append("line").attr("x1", x(0)).attr("x2", x(0)).attr("y1", 4).attr("y2", 70).attr("stroke", COLOUR.ink);
    svg.append("text").attr("x", x(0) + 3).attr("y", 66).attr("font-size", 11).text(label);
  }

  #showOperation(run, { call, took, isPut, key, client, copies }) {
    const open = run.isOpen({ call, took });
    const asked = `${isPut ? "writes" : "reads"} ${key}`;
    const answer = took >= 0 ? `answered after ${inWords(took)}` : open ? "not answered before the run ended" : "never answered";
    this.heading.text(`Client ${client} ${asked}`);
    this.#say(`Asked at ${exactly(call)}, ${answer}.`);
    if (copies.length === 0) {
      this.#say(isPut ? "The run has no record of how it reached the servers." : "A read needs no entry in the servers' logs.");
      return;
    }
    const height = 40 + 18 * run.count;
    const times = copies.flatMap((copy) => [copy.logged, copy.stored, copy.committed]);
    const last = d3.max([took, ...(took < 0 ? times : times.filter((time) => time < 2 * took))]);
    const unit = last < 2 * SECOND ? { size: 1000, name: "ms" } : { size: SECOND, name: "s" };
    const { svg, x } = this.#chart(0, last * 1.05, height, unit);
    const yOf = (server) => 12 + 18 * (server - 1);
    for (const id of run.servers) {
      svg.append("text").attr("y", yOf(id) + 4).attr("font-size", 11).text(`server ${id}`);
      svg.append("line").attr("x1", 50).attr("x2", 310).attr("y1", yOf(id)).attr("y2", yOf(id)).attr("stroke", COLOUR.line);
    }
    const marks = [
      ["logged", "in its log", "#fff"],
      ["stored", "on its disk", COLOUR.line],
      ["committed", "knows it committed", COLOUR.data],
    ];
    for (const copy of copies) {
      for (const [station, text, colour] of marks.filter(([each]) => copy[each] >= 0 && copy[each] <= last)) {
        const mark = svg.append("circle").attr("cx", x(copy[station])).attr("cy", yOf(copy.server));
        mark.attr("r", 4).attr("fill", colour).attr("stroke", COLOUR.ink);
        mark.append("title").text(`server ${copy.server}: ${text} after ${inWords(copy[station])}`);
      }
    }
    if (took >= 0) {
      svg.append("line").attr("x1", x(took)).attr("x2", x(took)).attr("y1", 2).attr("y2", height - 20).attr("stroke", COLOUR.ink);
    }
    const legend = this.place.append("p").attr("class", "legend");
    for (const [, text, colour] of marks.filter(([station]) => copies.some((copy) => copy[station] >= 0))) {
      legend.append("span").text(text).append("i").style("background", colour).lower();
    }
    legend.append("span").text(took >= 0 ? "│ answer" : "");
    const timesAt = (copy) => marks.map(([station]) => (copy[station] < 0 ? "" : inWords(copy[station])));
    const rows = copies.map((copy) => [copy.server, copy.index, ...timesAt(copy)]);
    tableOf(this.place.node(), ["server", "entry", ...marks.map(([, text]) => text)], rows);
  }
}
