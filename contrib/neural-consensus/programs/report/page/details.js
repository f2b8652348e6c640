// SPDX-License-Identifier: MIT

// What is known of the thing that was chosen: a suspicion with the heartbeats before it, an operation
// with its way through the servers, or a fault.

class Details {
  constructor(place) {
    this.place = d3.select(place);
  }

  show(run, thing) {
    this.place.selectAll("*").remove();
    if (!thing) {
      return;
    }
    if (thing.detector) {
      this.#showSuspicion(run, thing);
    } else if (thing.copies) {
      this.#showOperation(run, thing);
    } else {
      this.#showFault(run, thing);
    }
  }

  #say(title, ...sentences) {
    this.place.append("h2").text(title);
    for (const sentence of sentences.filter(Boolean)) {
      this.place.append("p").text(sentence);
    }
  }

  /** A drawing with a scale of time over [from, to], and its height. */
  #chart(from, to, height, unit) {
    const width = 320;
    const svg = this.place.append("svg").attr("viewBox", `0 0 ${width} ${height}`);
    const x = d3.scaleLinear([from, to], [50, width - 12]);
    const axis = d3.axisBottom(x).ticks(5).tickFormat((each) => `${+(each / unit.size).toFixed(3)} ${unit.name}`);
    svg.append("g").attr("transform", `translate(0,${height - 20})`).call(axis);
    return { svg, x };
  }

  #showSuspicion(run, suspicion) {
    const { detector, observer, target, start, end, level, reason } = suspicion;
    const mistake = run.mistakeIn(suspicion);
    const faults = run.faultsAt(start).map((fault) => {
      return `${fault.title}, which began ${inWords(start - fault.start)} before`;
    });
    const lasts = end < run.end ? `for ${inWords(end - start)}` : "to the end of the run";
    this.#say(
      `Server ${observer} suspects server ${target}`,
      `The detector ${detector} suspects it from ${(start / SECOND).toFixed(6)} s on, ${lasts}.`,
      reason ? `The suspicion was decided by the ${reason}.` : `The detector's suspicion level had reached ${level}.`,
      `Faults at this moment: ${faults.join(", ") || "none"}.`,
      mistake && `A false positive${mistake.start > start ? ` after ${inWords(mistake.start - start)}` : ""}: server ${target} was up, and could be reached.`,
    );
    const beats = run.heartbeats.get(`${observer}>${target}`);
    const shown = beats ? this.#beatsBefore(beats, start) : [];
    if (shown.length === 0) {
      this.#say("", "The run has no record of the heartbeats before (--heartbeat-trace).");
      return;
    }
    const arrived = shown.filter(({ arrival }) => arrival !== null && arrival <= start);
    const gaps = d3.pairs(arrived.map(({ arrival }) => arrival)).map(([a, b]) => b - a);
    if (gaps.length > 0) {
      const silence = inWords(start - arrived[arrived.length - 1].arrival);
      this.place.append("p").text(
        `The last heartbeat had arrived ${silence} before; usual gaps were ${inWords(d3.median(gaps))}.`,
      );
    }
    this.#drawBeats(shown, start);
  }

  #beatsBefore({ sent, sequence, delay }, start) {
    const shown = [];
    for (let i = d3.bisectLeft(sent, start - 2 * SECOND); i < sent.length; ++i) {
      if (sent[i] > start + SECOND / 2) {
        break;
      }
      const arrival = delay[i] < 0 ? null : sent[i] + delay[i];
      shown.push({ sent: sent[i], sequence: sequence[i], arrival });
    }
    return shown;
  }

  #drawBeats(beats, start) {
    const { svg, x } = this.#chart(-2 * SECOND, SECOND / 2, 90, { size: SECOND, name: "s" });
    for (const [y, text] of [[14, "sent"], [50, "arrived"]]) {
      svg.append("text").attr("y", y + 4).attr("font-size", 11).text(text);
    }
    for (const { sent, sequence, arrival } of beats) {
      const line = svg.append("line").attr("x1", x(sent - start)).attr("y1", 14);
      const isLost = arrival === null;
      line.attr("x2", x((isLost ? sent : arrival) - start)).attr("y2", isLost ? 28 : 50);
      line.attr("stroke", isLost ? COLOUR.ink : COLOUR.data).attr("stroke-width", 1.5);
      line.attr("stroke-dasharray", isLost ? "2 2" : null);
      line.append("title").text(`${sequence}: ${isLost ? "lost" : `took ${inWords(arrival - sent)}`}`);
    }
    svg.append("line").attr("x1", x(0)).attr("x2", x(0)).attr("y1", 4).attr("y2", 70).attr("stroke", COLOUR.ink);
    svg.append("text").attr("x", x(0) + 3).attr("y", 66).attr("font-size", 11).text("suspected");
  }

  #showOperation(run, { call, took, isPut, key, client, copies }) {
    const open = run.isOpen({ call, took });
    const asked = `${isPut ? "writes" : "reads"} ${key}`;
    this.#say(
      `Client ${client} ${asked}`,
      `Asked at ${(call / SECOND).toFixed(6)} s, ${took >= 0 ? `answered after ${inWords(took)}` : open ? "not answered before the run ended" : "never answered"}.`,
    );
    if (copies.length === 0) {
      this.place.append("p").text(
        isPut ? "The run has no record of how it reached the servers." : "A read needs no entry in the servers' logs.",
      );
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
    const table = this.place.append("table");
    table.append("tr").selectAll("th").data(["server", "entry", ...marks.map(([, text]) => text)]).enter().append("th").text((text) => text);
    for (const copy of copies) {
      const cells = [copy.server, copy.index, ...marks.map(([each]) => (copy[each] < 0 ? "" : inWords(copy[each])))];
      table.append("tr").selectAll("td").data(cells).enter().append("td").text((text) => text);
    }
  }

  #showFault(run, { title, detail, start, end }) {
    this.#say(
      title,
      `From ${(start / SECOND).toFixed(6)} s ${end < 0 ? "to the end of the run" : `for ${inWords(end - start)}`}.`,
      detail ? `Settings: ${detail}.` : "",
    );
  }
}
