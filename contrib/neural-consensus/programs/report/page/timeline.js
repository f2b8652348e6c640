// SPDX-License-Identifier: MIT

// A run over time, drawn row by row on a canvas: what broke, who led, who was suspected, and what
// clients noticed.

// A colour has one meaning, here and in the pictures: see python/neural_consensus/plot_style.py.
const COLOUR = {
  ink: "#1b1b1b",
  quiet: "#767676",
  line: "#dcdcdc",
  data: "#555555",
  leader: "#009e73",
  candidate: "#f0e442",
  follower: "#cfe9df",
  suspicion: "#d55e00",
  falsePositive: "#7a2e00",
};
const CLASSES = [
  { name: "healthy", colour: "#e8eef2" },
  { name: "pre-failure", colour: "#e69f00" },
  { name: "crashed", colour: "#222222" },
  { name: "byzantine", colour: "#cc79a7" },
  { name: "partitioned", colour: "#0072b2" },
  { name: "slow", colour: "#56b4e9" },
];

/** So many congested links and processors get a row. */
const MOST_QUEUES = 4;

const colourOf = (failureClass) => CLASSES.find(({ name }) => name === failureClass).colour;

/** The thing with the least distance, undefined of none. */
function nearest(things, distance) {
  const distances = things.map(distance);
  return things[distances.indexOf(d3.min(distances))];
}

/** Part of the page's width that names the rows. */
const gutterOf = (width) => (width < 600 ? 78 : 150);

class Timeline {
  /**
   * @param {HTMLElement} place in which it draws
   * @param {Run} run
   * @param {Course} course window of time, moment and choice that all timelines share
   */
  constructor(place, run, course) {
    this.run = run;
    this.course = course;
    this.canvas = place.appendChild(document.createElement("canvas"));
    this.canvas.setAttribute("role", "img");
    this.canvas.setAttribute("aria-label", `Faults, leaders, suspicions and answers of ${run.name}`);
    const isMany = run.count > 10;
    this.lane = isMany ? 7 : 14;
    this.rows = this.#makeRows();
    this.canvas.addEventListener("click", (event) => this.#choose(event));
  }

  #makeRows() {
    const { run } = this;
    const rows = [{ title: "", height: 22, draw: this.#drawAxis }];
    this.faultLanes = Timeline.#stack(run.faults, run.end);
    this.nextInLane = Timeline.#successors(run.faults, this.faultLanes);
    if (run.faults.length > 0) {
      const height = 16 * (1 + d3.max(this.faultLanes));
      rows.push({ title: "Faults", height, draw: this.#drawFaults, pick: this.#pickFault });
    }
    const queues = this.#busiestQueues();
    for (const [place, spans] of queues.slice(0, MOST_QUEUES)) {
      const others = place === queues[MOST_QUEUES - 1]?.[0] ? queues.length - MOST_QUEUES : 0;
      const trouble = place.startsWith("the path ") ? "Natural slowness" : "Congestion";
      const title = `${trouble} of ${place}${others > 0 ? ` (congestion.csv has ${others} more)` : ""}`;
      rows.push({ title, height: 12, spans, draw: this.#drawCongestion });
    }
    const height = run.count * this.lane;
    rows.push({ title: run.roleWords.title, height, lanes: run.servers, draw: this.#drawRoles });
    if (run.votes) {
      const title = "Voting power that could still fail";
      rows.push({ title, height: 40, name: this.#nameMargins, draw: this.#drawMargins });
    }
    for (const detector of run.detectors) {
      const wrong = run.summary.detectors[detector].mistakes;
      const title = `Suspected by ${detector} (${wrong} ${wrong === 1 ? "false positive" : "false positives"})`;
      const spans = run.suspicions.filter((span) => span.detector === detector);
      const mistakes = run.mistakes.filter((mistake) => mistake.detector === detector);
      const draw = this.#drawSuspicions;
      const pick = this.#pickSuspicion;
      rows.push({ title, height, lanes: run.servers, spans, mistakes, draw, pick });
    }
    for (const detector of Object.keys(run.verdicts)) {
      const title = () => {
        const [observer, target] = this.course.pairOf(run);
        return `Class of server ${target}, by ${detector} on server ${observer}`;
      };
      rows.push({ title, height: 60, detector, draw: this.#drawVerdicts });
      const threshold = run.summary.detectors[detector]?.anomaly_threshold;
      if (threshold) {
        const y = d3.scaleLog([threshold / 20, threshold * 50], [44, 2]).clamp(true);
        const [name, draw] = [this.#nameThreshold, this.#drawAnomalies];
        rows.push({ title: `Anomaly score of that server, by ${detector}`, height: 46, detector, threshold, y, name, draw });
      }
    }
    if (run.operations.length > 0) {
      const height = 90;
      const y = Timeline.#heightsOf(run.operations, height);
      const [name, draw, pick] = [this.#nameTimes, this.#drawOperations, this.#pickOperation];
      rows.push({ title: "Latency", height, y, name, draw, pick });
    }
    if (run.commits.length > 0) {
      rows.push({ title: "Writes committed per second", height: 34, draw: this.#drawCommits });
    }
    return rows;
  }

  /** Each congested place with its spans, the longest first. */
  #busiestQueues() {
    const lengthOf = (spans) => d3.sum(spans, ({ start, end }) => end - start);
    const queues = d3.group(this.run.congestion, ({ place }) => place);
    return [...queues].sort(([, a], [, b]) => lengthOf(b) - lengthOf(a));
  }

  /** Lanes so that faults at one time lie one below the other. */
  static #stack(faults, duration) {
    const ends = [];
    return faults.map(({ start, end }) => {
      let lane = ends.findIndex((taken) => taken <= start);
      lane = lane < 0 ? ends.length : lane;
      ends[lane] = end < 0 ? duration : end;
      return lane;
    });
  }

  static #successors(faults, lanes) {
    const following = []; // by lane
    const successors = new Array(faults.length);
    for (let i = faults.length - 1; i >= 0; --i) {
      successors[i] = following[lanes[i]];
      following[lanes[i]] = faults[i];
    }
    return successors;
  }

  draw() {
    const width = this.canvas.parentElement.clientWidth;
    const gap = 20; // in which a row's title stands
    let top = 0;
    for (const row of this.rows) {
      row.top = top + (row.title ? gap : 0);
      top = row.top + row.height;
    }
    const height = top + 6;
    const ratio = window.devicePixelRatio || 1;
    this.canvas.width = width * ratio;
    this.canvas.height = height * ratio;
    this.canvas.style.height = `${height}px`;
    this.gutter = gutterOf(width);
    this.width = width;
    this.x = d3.scaleLinear(this.course.window, [this.gutter, width - 8]);

    const pen = this.canvas.getContext("2d");
    this.pen = pen;
    pen.scale(ratio, ratio);
    pen.font = "12px system-ui, sans-serif";
    for (const row of this.rows) {
      pen.fillStyle = COLOUR.ink;
      pen.textAlign = "left";
      pen.textBaseline = "alphabetic";
      pen.font = "600 12px system-ui, sans-serif";
      pen.fillText(typeof row.title === "string" ? row.title : row.title(), 0, row.top - 6);
      pen.font = "12px system-ui, sans-serif";
      if (row.lanes) {
        this.#nameLanes(row);
      }
      row.name?.call(this, row);
      pen.save();
      pen.beginPath();
      pen.rect(this.gutter, row.top - 1, width - 8 - this.gutter, row.height + 2);
      pen.clip();
      row.draw.call(this, row);
      pen.restore();
    }
    const moment = this.x(this.course.moment);
    if (moment >= this.gutter) {
      pen.fillStyle = COLOUR.ink;
      pen.fillRect(Math.round(moment), 0, 1, height);
    }
  }

  #nameLanes(row) {
    const { pen } = this;
    pen.textBaseline = "middle";
    row.lanes.forEach((id, i) => {
      const y = row.top + i * this.lane;
      if (this.lane >= 12 || i % 5 === 4 || i === 0) {
        const name = this.run.hosts[id - 1];
        pen.fillStyle = COLOUR.quiet;
        pen.fillText(this.gutter < 100 ? name.split(" ")[0] : name, 0, y + this.lane / 2, this.gutter - 6);
      }
      pen.fillStyle = COLOUR.line;
      pen.fillRect(this.gutter, y + this.lane - 1, this.width, 0.5);
    });
  }

  /** Left end and width of a span, at least wide enough to be seen. */
  #span(start, end) {
    const left = Math.max(this.x(start), this.gutter - 1);
    return [left, Math.max(Math.min(this.x(end), this.width) - left, 1.5)];
  }

  #isInView(start, end) {
    const [from, to] = this.course.window;
    return start <= to && end >= from;
  }

  #drawAxis(row) {
    const { pen } = this;
    const ticks = this.x.ticks(Math.max(2, (this.width - this.gutter) / 90));
    const decimals = Math.max(0, -Math.floor(Math.log10((ticks[1] - ticks[0]) / SECOND + 1e-9)));
    pen.textBaseline = "middle";
    for (const tick of ticks) {
      const isLast = this.x(tick) > this.width - 30;
      pen.textAlign = isLast ? "right" : this.x(tick) < this.gutter + 20 ? "left" : "center";
      pen.fillStyle = COLOUR.quiet;
      pen.fillText(`${(tick / SECOND).toFixed(decimals)} s`, this.x(tick), row.top + 9);
      pen.fillRect(this.x(tick), row.top + 17, 1, 5);
    }
  }

  #drawFaults(row) {
    const { pen } = this;
    pen.textBaseline = "middle";
    this.run.faults.forEach((fault, i) => {
      const end = fault.end < 0 ? this.run.end : fault.end;
      if (!this.#isInView(fault.start, end)) {
        return;
      }
      const [left, width] = this.#span(fault.start, end);
      const y = row.top + 16 * this.faultLanes[i];
      pen.fillStyle = colourOf(fault.failureClass);
      pen.fillRect(left, y, width, 14);
      const lengthOf = (words) => pen.measureText(words).width + 8;
      const text = [fault.title, fault.kind].find((words) => lengthOf(words) < width) ?? fault.kind;
      const length = lengthOf(text);
      const next = this.nextInLane[i];
      if (length < width) {
        pen.fillStyle = ["crashed", "partitioned"].includes(fault.failureClass) ? "#fff" : COLOUR.ink;
        pen.fillText(text, left + 4, y + 7.5);
      } else if (!next || this.x(next.start) > left + width + length) {
        pen.fillStyle = COLOUR.ink;
        pen.fillText(text, left + width + 4, y + 7.5);
      }
    });
  }

  #drawCongestion(row) {
    this.pen.fillStyle = COLOUR.data;
    for (const { start, end } of row.spans.filter((span) => this.#isInView(span.start, span.end))) {
      const [left, width] = this.#span(start, end);
      this.pen.fillRect(left, row.top, width, row.height - 2);
    }
  }

  #pickFault(row, time, y) {
    const lane = Math.floor(y / 16);
    const near = this.#reach();
    return this.run.faults.find(({ start, end }, i) => {
      const isOver = start - near <= time && (end < 0 || time <= end + near);
      return this.faultLanes[i] === lane && isOver;
    });
  }

  #drawRoles(row) {
    const { pen, run } = this;
    row.lanes.forEach((id, lane) => {
      const { time, role } = run.roles.get(id);
      const y = row.top + lane * this.lane;
      time.forEach((start, i) => {
        const end = time[i + 1] ?? run.end;
        if (!this.#isInView(start, end)) {
          return;
        }
        const [left, width] = this.#span(start, end);
        if (Run.leads(role[i])) {
          pen.fillStyle = COLOUR.leader;
          pen.fillRect(left, y, width, this.lane - 2);
        } else if (role[i].endsWith("candidate")) {
          pen.fillStyle = COLOUR.candidate;
          pen.fillRect(left, y, width, this.lane - 2);
        } else if (role[i] === "down") {
          pen.fillStyle = COLOUR.ink;
          pen.fillRect(left, y + this.lane / 2 - 1, width, 1);
        } else {
          pen.fillStyle = COLOUR.follower;
          pen.fillRect(left, y + this.lane / 4, width, this.lane / 2 - 2);
        }
      });
    });
  }

  /** Each target has a lane, in which each observer has a line. */
  #drawSuspicions(row) {
    for (const span of row.spans) {
      this.#drawLine(row, span, COLOUR.suspicion);
    }
    for (const mistake of row.mistakes) {
      this.#drawLine(row, mistake, COLOUR.falsePositive);
    }
  }

  #drawLine(row, span, colour) {
    if (!this.#isInView(span.start, span.end)) {
      return;
    }
    const { pen } = this;
    const thickness = (this.lane - 2) / Math.max(1, this.run.count - 1);
    const top = row.top + (span.target - 1) * this.lane;
    const [left, width] = this.#span(span.start, span.end);
    pen.fillStyle = colour;
    pen.fillRect(left, top + Timeline.#lineOf(span) * thickness, width, Math.max(thickness, 1));
    if (colour === COLOUR.falsePositive && this.lane >= 12) {
      pen.beginPath(); // a mark that needs no colour
      pen.moveTo(left - 4, top);
      pen.lineTo(left + 4, top);
      pen.lineTo(left, top + 6);
      pen.fill();
    }
  }

  #nameMargins(row) {
    const { pen } = this;
    pen.fillStyle = COLOUR.quiet;
    pen.textAlign = "right";
    pen.textBaseline = "middle";
    pen.fillText("33 %", this.gutter - 6, row.top + 3);
    pen.fillText("0 %", this.gutter - 6, row.top + row.height - 3);
    pen.textAlign = "left";
  }

  /** Each height lasts until the next one is decided; none is shown while the chain stands still. */
  #drawMargins(row) {
    const { pen, run } = this;
    const { time, margin } = run.votes;
    const usual = d3.median(d3.pairs(time), ([a, b]) => b - a) ?? SECOND;
    pen.fillStyle = COLOUR.data;
    margin.forEach((each, i) => {
      const start = time[i - 1] ?? run.begin;
      if (this.#isInView(start, time[i])) {
        const [left, width] = this.#span(Math.max(start, time[i] - 2 * usual), time[i]);
        const height = Math.max((each / 333) * row.height, 1);
        pen.fillRect(left, row.top + row.height - height, width, height);
      }
    });
  }

  #pickSuspicion(row, time, y) {
    const target = 1 + Math.floor(y / this.lane);
    const thickness = (this.lane - 2) / Math.max(1, this.run.count - 1);
    const line = Math.floor((y % this.lane) / thickness);
    const near = this.#reach();
    const under = row.spans.filter(({ target: each, start, end }) => {
      return each === target && start - near <= time && time <= end + near;
    });
    return nearest(under, (span) => Math.abs(Timeline.#lineOf(span) - line));
  }

  /** Position of a suspicion's observer among all who watch the target. */
  static #lineOf({ observer, target }) {
    return observer - (observer > target ? 2 : 1);
  }

  #drawVerdicts(row) {
    const { pen, run } = this;
    const verdicts = run.verdicts[row.detector][this.course.pairOf(run).join(">")];
    if (!verdicts) {
      return;
    }
    const times = verdicts.time;
    for (let i = Math.max(0, lastAt(times, this.course.window[0])); i < times.length; ++i) {
      if (times[i] > this.course.window[1]) {
        break;
      }
      const [left, width] = this.#span(times[i], times[i + 1] ?? run.end);
      let y = row.top;
      CLASSES.forEach(({ colour }, each) => {
        const height = (verdicts.percent[i * CLASSES.length + each] / 100) * row.height;
        pen.fillStyle = colour;
        pen.fillRect(left, y, width + 0.5, height);
        y += height;
      });
    }
  }

  #nameThreshold(row) {
    const { pen } = this;
    pen.fillStyle = COLOUR.quiet;
    pen.textAlign = "right";
    pen.textBaseline = "middle";
    const text = `threshold ${+row.threshold.toPrecision(2)}`;
    pen.fillText(text, this.gutter - 6, row.top + row.y(row.threshold), this.gutter - 6);
    pen.textAlign = "left";
  }

  /** On a logarithmic scale, as a bar from the threshold up or down. */
  #drawAnomalies(row) {
    const { pen, run } = this;
    const verdicts = run.verdicts[row.detector][this.course.pairOf(run).join(">")];
    const { anomalyTime: times = [], anomaly: scores } = verdicts ?? {};
    const limit = row.y(row.threshold);
    times.forEach((start, i) => {
      const end = times[i + 1] ?? run.end;
      if (this.#isInView(start, end)) {
        const [left, width] = this.#span(start, end);
        pen.fillStyle = scores[i] > row.threshold ? COLOUR.data : COLOUR.line;
        pen.fillRect(left, row.top + limit, width + 0.5, row.y(scores[i]) - limit);
      }
    });
    pen.fillStyle = COLOUR.ink;
    pen.fillRect(this.gutter, row.top + limit, this.width, 1);
  }

  /** Heights in the row of the times that clients waited. */
  static #heightsOf(operations, height) {
    const took = operations.map((operation) => operation.took).filter((each) => each >= 0);
    const domain = [Math.max(1, d3.min(took) ?? 1), Math.max(10, d3.max(took) ?? 10)];
    return d3.scaleLog(domain, [height - 3, 14]);
  }

  #nameTimes(row) {
    const { pen } = this;
    const isRound = (tick, ...digits) => digits.includes(+tick.toExponential()[0]);
    const tens = row.y.ticks().filter((tick) => isRound(tick, 1));
    pen.textAlign = "right";
    pen.textBaseline = "middle";
    for (const tick of tens.length > 1 ? tens : row.y.ticks().filter((each) => isRound(each, 2, 5))) {
      const y = row.top + row.y(tick);
      pen.fillStyle = COLOUR.line;
      pen.fillRect(this.gutter, y, this.width, 0.5);
      pen.fillStyle = COLOUR.quiet;
      pen.fillText(tick < SECOND ? `${tick / 1000} ms` : `${tick / SECOND} s`, this.gutter - 6, y);
    }
    pen.textAlign = "left";
  }

  #drawOperations(row) {
    const { pen, run } = this;
    const yOf = (took) => row.top + (took < 0 ? 5 : row.y(Math.max(took, 1)));
    const [from, to] = this.course.window;
    for (const operation of run.operations) {
      const { call, took } = operation;
      if (call < from || call > to) {
        continue;
      }
      const [x, y] = [this.x(call), yOf(took)];
      if (took < 0) {
        pen.strokeStyle = run.isOpen(operation) ? COLOUR.quiet : COLOUR.ink;
        pen.lineWidth = 1.5;
        pen.beginPath();
        pen.moveTo(x - 3, y - 3);
        pen.lineTo(x + 3, y + 3);
        pen.moveTo(x - 3, y + 3);
        pen.lineTo(x + 3, y - 3);
        pen.stroke();
      } else {
        pen.fillStyle = COLOUR.data;
        pen.fillRect(x - 1, y - 1, 2.5, 2.5);
      }
    }
  }

  /** How many writes were committed in each short time, as a rate. */
  #drawCommits(row) {
    const { pen, run } = this;
    const [from, to] = this.course.window;
    const size = Math.max((to - from) / 120, SECOND / 10);
    const bins = d3.histogram().domain([from, to]).thresholds(d3.range(from, to, size))(run.commits);
    const most = d3.max(bins, (bin) => bin.length);
    pen.fillStyle = COLOUR.data;
    for (const bin of bins.filter((each) => each.length > 0)) {
      const height = (bin.length / most) * (row.height - 2);
      pen.fillRect(this.x(bin.x0), row.top + row.height - height, this.x(bin.x1) - this.x(bin.x0) - 0.5, height);
    }
    pen.fillStyle = COLOUR.quiet;
    pen.textAlign = "left";
    pen.textBaseline = "middle";
    pen.fillText(`${+((most * SECOND) / size).toPrecision(2)}`, this.gutter + 2, row.top + 5);
  }

  #pickOperation(row, time, y) {
    const near = this.#reach();
    const under = this.run.operations.filter(({ call }) => Math.abs(call - time) <= near);
    const distance = ({ call, took }) => {
      const height = took < 0 ? 5 : row.y(Math.max(took, 1));
      return Math.hypot(this.x(call) - this.x(time), height - y);
    };
    return nearest(under, distance);
  }

  /** Time that a click may be off. */
  #reach() {
    return this.x.invert(5) - this.x.invert(0);
  }

  #choose(event) {
    const [left, top] = [event.offsetX, event.offsetY];
    if (left < this.gutter) {
      return;
    }
    const time = this.x.invert(left);
    const row = this.rows.find((each) => top >= each.top && top < each.top + each.height);
    const thing = row?.pick?.call(this, row, time, top - row.top);
    this.course.choose(this.run, thing, time);
  }
}
