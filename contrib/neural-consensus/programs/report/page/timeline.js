// SPDX-License-Identifier: MIT

// A run over time, drawn row by row: what broke, what the detector said, what clients noticed,
// who led, and who was suspected. Each row has its legend beside its title.

// A colour has one meaning, here and in the pictures: see python/neural_consensus/plot_style.py.
const COLOUR = {
  ink: "#1b1b1b",
  quiet: "#595959",
  line: "#dcdcdc",
  data: "#555555",
  leader: "#009e73",
  candidate: "#f0e442",
  follower: "#cfe9df",
  suspicion: "#d55e00",
  falsePositive: "#7a2e00",
  error: "#a32400",
  open: "#a0a0a0",
};
const CLASSES = [
  { name: "healthy", colour: "#e8eef2" },
  { name: "pre-failure", colour: "#e69f00" },
  { name: "crashed", colour: "#222222" },
  { name: "byzantine", colour: "#cc79a7" },
  { name: "partitioned", colour: "#0072b2" },
  { name: "slow", colour: "#56b4e9" },
];

/** So many lanes of faults or incidents have room for labels. Further ones are thin. */
const LABELLED_LANES = 9;
const topOfLane = (lane) => 22 * Math.min(lane, LABELLED_LANES) + 3 * Math.max(lane - LABELLED_LANES, 0);

const colourOf = (failureClass) => CLASSES.find(({ name }) => name === failureClass).colour;
const legendOf = (classes) => classes.map(({ name, colour }) => [null, colour, name]);

class Timeline {
  /**
   * @param {HTMLCanvasElement} canvas on which it draws
   * @param {Run} run
   * @param {Course} course window of time, moment and choice that all timelines share
   */
  constructor(canvas, run, course) {
    Object.assign(this, { canvas, run, course });
    this.lane = run.count <= 10 ? 14 : run.count <= 30 ? 11 : 7;
  }

  get x() {
    return this.sheet.x;
  }

  /** A picture to pass on has the run's title, and nothing about the moment or the choice. */
  draw(width, ratio, isPicture = false) {
    const { run, course } = this;
    const sheet = new Sheet(this.canvas, width, course.window);
    Object.assign(this, { sheet, isPicture });
    this.rows = this.#makeRows(isPicture || course.runs.length > 1 ? `${run.name}: ${run.title}` : "");
    let bottom = 0;
    for (const row of this.rows) {
      row.entries = sheet.flow(row.title ?? "", row.legend ?? []);
      row.titleY = bottom + 17;
      row.top = row.title ? row.titleY + (row.hasScale ? 17 : 13) + 16 * (row.entries.at(-1)?.line ?? 0) : bottom + 2;
      bottom = row.top + row.height;
    }
    sheet.clear(bottom + 6, ratio);
    const ticks = sheet.x.ticks(Math.max(2, (sheet.right - sheet.left) / 90));
    for (const row of this.rows) {
      sheet.text(row.title ?? "", 0, row.titleY, { colour: COLOUR.ink, font: FONT.title });
      row.entries.forEach((entry) => sheet.explain(entry, row.titleY + 16 * entry.line));
      ticks.forEach((tick) => sheet.box(sheet.x(tick), row.top, 0.5, row.height, row.isAxis ? "#fff" : COLOUR.line));
      row.draw.call(this, row, ticks);
      if (!isPicture && !row.isAxis) {
        sheet.bar({ start: course.moment, end: course.moment }, row.top - 2, row.height + 4, "#1b1b1b99");
      }
    }
    if (!isPicture && course.choice?.type !== "server") {
      sheet.outline(course.choice);
    }
  }

  #makeRows(title) {
    const { run } = this;
    const { detector } = run.tableOf(this.course.detector);
    const axis = { height: 18, isAxis: true, draw: this.#drawAxis };
    const incidents = run.incidents.filter((each) => each.detector === detector);
    return [
      { ...axis, title },
      run.faults.length > 0 && this.#labelledRow("Faults", run.faults),
      incidents.length > 0 && this.#labelledRow(`Incidents of ${detector}`, incidents),
      run.congestion.length > 0 && this.#congestionRow(),
      run.operations.length > 0 && this.#latencyRow(),
      ...(run.verdicts[detector] ? this.#verdictRows(detector) : []),
      this.#roleRow(),
      run.votes && { title: "Voting power that could still fail", height: 40, hasScale: true, draw: this.#drawMargins },
      ...run.detectors.map((name, i) => this.#suspicionRow(name, i === 0)),
      run.commits.length > 0 && { title: "Writes committed per second", height: 34, hasScale: true, draw: this.#drawCommits },
      axis,
    ].filter(Boolean);
  }

  #drawAxis({ top }, ticks) {
    const { sheet } = this;
    const decimals = Math.max(0, -Math.floor(Math.log10((ticks[1] - ticks[0]) / SECOND + 1e-9)));
    for (const tick of ticks) {
      const align = sheet.x(tick) > sheet.width - 30 ? "right" : "center";
      sheet.text(exactly(tick, decimals), sheet.x(tick), top + 10, { align });
    }
  }

  /** Where the label of a bar begins and ends, so that it is whole. */
  #placeOfLabel({ start, title }, x) {
    const width = this.sheet.widthOf(title);
    const left = Math.min(Math.max(x(start), this.sheet.left), this.sheet.right - width);
    return [left, left + width];
  }

  /** Stacks faults or incidents so that their labels fit in the whole run. Zooming keeps the lanes. */
  #labelledRow(title, things) {
    const x = this.sheet.x.copy().domain(this.course.whole);
    const lanes = [];
    for (const thing of things) {
      const [left, right] = this.#placeOfLabel(thing, x);
      const isFree = ({ end }) => end <= thing.start;
      const free = lanes.slice(0, LABELLED_LANES).filter(isFree);
      let lane = free.find((each) => each.right + 6 < left);
      if (lanes.length >= LABELLED_LANES) {
        lane ??= free.sort((a, b) => a.right - b.right)[0] ?? lanes.find(isFree);
      }
      if (!lane) {
        lanes.push((lane = { things: [] }));
      }
      Object.assign(lane, { right: Math.max(right, x(thing.end)), end: thing.end }).things.push(thing);
    }
    const legend = legendOf(CLASSES.filter(({ name }) => things.some((each) => each.failureClass === name)));
    if (things.some(({ outcome }) => outcome === "missed")) {
      legend.push([null, COLOUR.line, "missed"]);
    }
    return { title, legend, lanes, height: topOfLane(lanes.length), draw: this.#drawLabelled };
  }

  /** A label that would stand over another bar is left out, until the reader zooms in. */
  #drawLabelled({ top, lanes }) {
    const { sheet } = this;
    lanes.forEach(({ things }, lane) => {
      const [y, isThin] = [top + topOfLane(lane), lane >= LABELLED_LANES];
      let taken = 0; // by the last label or bar
      things.filter(({ start, end }) => end >= sheet.x.domain()[0] && start <= sheet.x.domain()[1]).forEach((thing, i, shown) => {
        const [left, right] = this.#placeOfLabel(thing, sheet.x);
        const end = Math.min(sheet.x(thing.end), sheet.right);
        const colour = thing.outcome === "missed" ? COLOUR.line : colourOf(thing.failureClass);
        sheet.bar(thing, isThin ? y : y + 13, isThin ? 2 : 7, colour, thing);
        if (!isThin && left >= taken && right <= sheet.x(shown[i + 1]?.start ?? Number.MAX_SAFE_INTEGER)) {
          sheet.text(thing.title, left, y + 7, { colour: isError(thing.title) ? COLOUR.error : COLOUR.ink });
          sheet.note(thing, left, y + 2, Math.max(right, end) - left, 18);
          taken = right;
        }
        taken = Math.max(taken, end);
      });
    });
  }

  /** One row for all places. Its title names the one that was slow for longest. */
  #congestionRow() {
    const spans = this.run.congestion;
    const lengthAt = (place) => d3.sum(spans, (span) => (span.place === place ? span.end - span.start : 0));
    const [place, ...others] = [...new Set(spans.map((span) => span.place))]
      .map((each) => [each, lengthAt(each)]).sort(([, a], [, b]) => b - a).map(([each]) => each);
    const title = slownessOf(place) + (others.length > 0 ? `, and of ${counted(others.length, "other place")}` : "");
    const draw = ({ top }) => spans.forEach((span) => this.sheet.bar(span, top, 7, COLOUR.data, span));
    return { title, spans, height: 7, draw };
  }

  #verdictRows(detector) {
    const { server, observer, window: [from, to] } = this.course;
    const { times, verdicts } = this.run.verdictsOn(detector, server, observer);
    const inView = verdicts.slice(Math.max(lastAt(times, from), 0), lastAt(times, to) + 2);
    const now = this.isPicture || this.sheet.left < 100 ? undefined : verdicts[lastAt(times, this.course.moment)];
    const title = `Class of server ${server}, by ${detector} on ${observer ? `server ${observer}` : "its live observers"}`;
    const hasGap = !(inView[0]?.time <= from + SECOND / 4) || inView.some(({ time, observers }) => observers === 0 && time < to);
    const legend = [...legendOf(CLASSES), ...(hasGap ? [["▨", COLOUR.quiet, "no verdict"]] : [])];
    const threshold = this.run.summary.detectors[detector]?.anomaly_threshold;
    const ofAnomalies = threshold && {
      title: `Anomaly score of server ${server}`,
      legend: [["—", COLOUR.error, `threshold ${+threshold.toPrecision(2)}`]],
      height: 40,
      hasScale: true,
      draw: (row) => this.#drawAnomalies(row, inView, now, threshold),
    };
    return [{ title, legend, height: 50, hasScale: true, draw: (row) => this.#drawClasses(row, inView, now) }, ofAnomalies];
  }

  /** An area or a line whose value lasts from one verdict to the next. */
  #stepsOf(generator) {
    const x = this.sheet.x.copy().clamp(true);
    return generator.curve(d3.curveStepAfter).x(({ time }) => x(time));
  }

  /** Stacks the probabilities, with healthy on top, over a hatching that shows where none is known. */
  #drawClasses({ top, height }, verdicts, now) {
    const { sheet, run } = this;
    const y = d3.scaleLinear([0, 100], [top + height, top]).clamp(true);
    [0, 50, 100].forEach((percent) => sheet.level(`${percent} %`, y(percent)));
    for (const x of d3.range(sheet.left, sheet.right - 8, 6)) {
      sheet.shape(d3.line(), [[x, y(0) - 1], [x + 8, y(100) + 1]], "#bdbdbd", "stroke");
    }
    CLASSES.forEach(({ colour }, i) => {
      const upTo = ({ observers, shares }) => (i === 0 && observers > 0 ? 100 : d3.sum(shares.slice(i)));
      sheet.shape(this.#stepsOf(d3.area()).y0(y(0)).y1((each) => y(upTo(each))), verdicts, colour);
    });
    sheet.note(run.things.server[this.course.server - 1], sheet.left, top, sheet.right - sheet.left, height);
    const shares = now?.observers > 0 ? likeliestOf(now).slice(0, 2) : ["no verdict"];
    const lines = now ? [`at ${exactly(this.course.moment, 1)}:`, ...shares] : [];
    lines.forEach((text, i) => sheet.text(text, 0, top + 11 + 14 * i, { colour: COLOUR.ink }));
  }

  #drawAnomalies({ top, height }, verdicts, now, threshold) {
    const { sheet, run } = this;
    const y = d3.scaleLog([threshold / 10, threshold * 10], [top + height, top]).clamp(true);
    for (const [sign, score] of [["≤ ", threshold / 10], ["", threshold], ["≥ ", threshold * 10]]) {
      sheet.level(`${sign}${+score.toPrecision(2)}`, y(score));
    }
    sheet.box(sheet.left, y(threshold), sheet.right - sheet.left, 1, COLOUR.error);
    const line = this.#stepsOf(d3.line()).y(({ anomaly }, i) => y(anomaly ?? verdicts[i - 1].anomaly));
    sheet.shape(line.defined(({ anomaly }, i) => anomaly ?? verdicts[i - 1]?.anomaly), verdicts, COLOUR.data, "stroke");
    sheet.note(run.things.server[this.course.server - 1], sheet.left, top, sheet.right - sheet.left, height);
    sheet.text(now?.anomaly ? `about ${+now.anomaly.toPrecision(2)}` : "", 0, top + height / 2, { colour: COLOUR.ink });
  }

  /** Names the lane of each server. A click on a name chooses that server. */
  #nameLanes(top) {
    const { sheet, run, lane } = this;
    run.servers.forEach((id, i) => {
      if (lane >= 11 || id % 5 === 0 || id === 1) {
        const name = sheet.left < 100 ? run.hosts[i].split(" ")[0] : run.hosts[i];
        sheet.text(name, 0, top + (i + 0.5) * lane, { most: sheet.left - 6 });
      }
      sheet.note(run.things.server[i], 0, top + i * lane, sheet.left - 10, lane);
      sheet.box(sheet.left, top + (i + 1) * lane - 1, sheet.right - sheet.left, 0.5, COLOUR.line);
    });
  }

  #roleRow() {
    const { title, verb } = this.run.roleWords;
    const roles = verb ? { leader: verb, follower: "follows", candidate: "candidate" } : { follower: "up" };
    const legend = [...Object.entries(roles).map(([role, text]) => [null, COLOUR[role], text]), ["—", COLOUR.ink, "down"]];
    return { title, legend, height: this.run.count * this.lane, draw: this.#drawRoles };
  }

  #drawRoles({ top }) {
    const { sheet, run, lane } = this;
    this.#nameLanes(top);
    for (const [id, { time, role }] of run.roles) {
      const changes = d3.range(time.length).filter((i) => role[i] !== role[i - 1]);
      changes.forEach((i, k) => {
        const [colour, height] = Run.leads(role[i]) ? [COLOUR.leader, lane - 2]
          : role[i].endsWith("candidate") ? [COLOUR.candidate, lane - 2]
          : role[i] === "down" ? [COLOUR.ink, 1] : [COLOUR.follower, lane / 2 - 2];
        const span = { start: time[i], end: time[changes[k + 1]] ?? run.end };
        sheet.bar(span, top + (id - 0.5) * lane - 1 - height / 2, height, colour, run.things.server[id - 1]);
      });
    }
  }

  /** Each height lasts until the next one is decided; none is shown while the chain stands still. */
  #drawMargins({ top, height }) {
    const { sheet, run } = this;
    const { time, margin } = run.votes;
    const usual = d3.median(d3.pairs(time), ([a, b]) => b - a) ?? SECOND;
    sheet.level("33 %", top);
    sheet.level("0 %", top + height);
    margin.forEach((each, i) => {
      const start = Math.max(time[i - 1] ?? run.begin, time[i] - 2 * usual);
      const size = Math.max((each / 333) * height, 1);
      sheet.bar({ start, end: time[i] }, top + height - size, size, COLOUR.data);
    });
  }

  #suspicionRow(detector, hasLegend) {
    const wrong = this.run.summary.detectors[detector].mistakes;
    const title = `Suspected by ${detector} (${counted(wrong, "false positive")})`;
    const legend = [[null, COLOUR.suspicion, "correctly"], ["▼", COLOUR.falsePositive, "false positive"]];
    return { title, detector, legend: hasLegend ? legend : [], height: this.run.count * this.lane, draw: this.#drawSuspicions };
  }

  /** Each target has a lane, in which each observer has a line. A triangle needs no colour. */
  #drawSuspicions({ top, detector }) {
    const { sheet, run, lane } = this;
    this.#nameLanes(top);
    const thickness = (lane - 2) / Math.max(1, run.count - 1);
    for (const span of [...run.suspicions, ...run.mistakes].filter((each) => each.detector === detector)) {
      const { type, observer, target, start } = span;
      const [x, y] = [sheet.x(start), top + (target - 1) * lane];
      const colour = type === "mistake" ? COLOUR.falsePositive : COLOUR.suspicion;
      const line = observer - (observer > target ? 2 : 1);
      if (sheet.bar(span, y + line * thickness, Math.max(thickness, 1), colour, span) && type === "mistake" && x >= sheet.left) {
        sheet.shape(d3.line(), [[x - 4, y], [x + 4, y], [x, y + 6]], colour);
        sheet.note(span, x - 4, y, 8, 6, true);
      }
    }
  }

  #latencyRow() {
    const legend = [["▪", COLOUR.data, "request"], ["×", COLOUR.ink, "no answer"], ["×", COLOUR.open, "still awaited"]];
    return { title: "Latency", legend, height: 90, draw: this.#drawOperations };
  }

  #drawOperations({ top, height }) {
    const { sheet, run } = this;
    const [shortest, longest] = d3.extent(run.operations, ({ took }) => (took < 0 ? undefined : took));
    const scale = d3.scaleLog([Math.max(1, shortest ?? 1), Math.max(10, longest ?? 10)], [top + height - 3, top + 14]);
    const ticksOf = (...digits) => scale.ticks().filter((tick) => digits.includes(+tick.toExponential()[0]));
    for (const tick of ticksOf(1).length > 1 ? ticksOf(1) : ticksOf(1, 2, 5)) {
      sheet.level(tick < SECOND ? `${tick / 1000} ms` : `${tick / SECOND} s`, scale(tick));
    }
    for (const operation of run.operations.filter(({ call }) => this.course.shows(call))) {
      const [x, y] = [sheet.x(operation.call), operation.took < 0 ? top + 5 : scale(Math.max(operation.took, 1))];
      if (operation.took < 0) {
        sheet.text("×", x, y, { colour: run.isOpen(operation) ? COLOUR.open : COLOUR.ink, align: "center", font: FONT.title });
      } else {
        sheet.box(x - 1, y - 1, 2, 2, COLOUR.data);
      }
      sheet.note(operation, x - 2, y - 2, 4, 4, true);
    }
  }

  /** How many writes were committed in each short time, as a rate. */
  #drawCommits({ top, height }) {
    const [from, to] = this.course.window;
    const size = Math.max((to - from) / 120, SECOND / 10);
    const bins = d3.histogram().domain([from, to]).thresholds(d3.range(from, to, size))(this.run.commits);
    const most = d3.max(bins, (bin) => bin.length);
    this.sheet.level(+((most * SECOND) / size).toPrecision(2), top);
    for (const { x0, x1, length } of bins.filter((bin) => bin.length > 0)) {
      const bar = (length / most) * height;
      this.sheet.box(this.x(x0), top + height - bar, Math.max(this.x(x1) - this.x(x0) - 0.5, 0), bar, COLOUR.data);
    }
  }
}
