// SPDX-License-Identifier: MIT

// The page: one window of time, one moment and one choice for all that is drawn.

const byId = (id) => document.getElementById(id);

class Course {
  constructor(runs) {
    this.runs = runs;
    this.whole = [d3.min(runs, (run) => run.begin), d3.max(runs, (run) => run.end)];
    this.window = this.whole;
    const first = d3.min(runs.flatMap((run) => run.faults), (fault) => fault.start);
    this.moment = Math.min((first ?? d3.mean(this.whole)) + SECOND, this.whole[1]);
    this.pairs = new Map();
    for (const run of runs) {
      this.look(run, run.faults.find(({ server }) => server > 0)?.server ?? 1);
    }
    this.details = new Details(byId("details"));
    this.timelines = runs.map((run) => new Timeline(this.#placeOf("timelines", run), run, this));
    this.networks = runs.map((run) => new Network(this.#placeOf("networks", run), run, this));
    this.events = this.#listEvents();
    this.#listen();
    this.draw();
  }

  #placeOf(id, run) {
    const place = byId(id).appendChild(document.createElement("div"));
    if (this.runs.length > 1) {
      place.appendChild(document.createElement("h3")).textContent = run.name;
    }
    return place;
  }

  /** Moments worth a look: faults, their ends, new leaders, and the first to suspect somebody. */
  #listEvents() {
    const events = [];
    for (const run of this.runs) {
      for (const fault of run.faults) {
        events.push({ run, time: fault.start, thing: fault });
        if (fault.end >= 0) {
          events.push({ run, time: fault.end, thing: fault });
        }
      }
      if (run.hasLeaders) {
        events.push(...run.elections.map(({ time }) => ({ run, time })));
      }
      const until = new Map(); // a server is suspected by its first observer to its last
      for (const span of run.suspicions) {
        const key = `${span.detector} ${span.target}`;
        if (span.start > (until.get(key) ?? -1)) {
          events.push({ run, time: span.start, thing: span });
        }
        until.set(key, Math.max(until.get(key) ?? -1, span.end));
      }
    }
    return events.sort((a, b) => a.time - b.time);
  }

  /** Observer and target whose verdicts are shown. */
  pairOf(run) {
    return this.pairs.get(run);
  }

  /** Shows what is thought of a server, by the first other one. */
  look(run, target, observer = target === 1 ? 2 : 1) {
    this.pairs.set(run, [observer, target]);
    if (this.timelines) {
      this.draw();
    }
  }

  /** Goes to a moment and shows what is known of a thing; with `isFar`, also has the window there. */
  choose(run, thing, time, isFar = false) {
    this.moment = Math.min(Math.max(time, this.whole[0]), this.whole[1]);
    if (thing?.detector) {
      this.moment = thing.start;
      this.pairs.set(run, [thing.observer, thing.target]);
    } else if (thing?.server > 0) {
      this.pairs.set(run, [thing.server === 1 ? 2 : 1, thing.server]);
    }
    this.details.show(run, thing);
    const [from, to] = this.window;
    if (isFar || this.moment < from || this.moment > to) {
      this.#move(this.moment - (to - from) / 4, to - from);
    }
    this.draw();
  }

  /** Has the window begin at a time, as far as the run goes. */
  #move(from, length) {
    const [first, last] = this.whole;
    const most = last - first;
    const size = Math.min(Math.max(length, 1000), most);
    const start = Math.min(Math.max(from, first), last - size);
    this.window = [start, start + size];
    for (const { canvas } of this.timelines) {
      const width = canvas.clientWidth - gutterOf(canvas.clientWidth) - 8;
      const scale = most / size;
      canvas.__zoom = d3.zoomIdentity.translate(((first - start) / most) * width * scale, 0).scale(scale);
    }
  }

  zoom(factor) {
    const [from, to] = this.window;
    const length = (to - from) / factor;
    const isShown = this.moment >= from && this.moment <= to;
    const centre = isShown ? this.moment : (from + to) / 2;
    this.#move(centre - ((centre - from) / (to - from)) * length, length);
    this.draw();
  }

  step(direction) {
    const ahead = direction > 0
      ? this.events.find(({ time }) => time > this.moment)
      : this.events.filter(({ time }) => time < this.moment).pop();
    if (ahead) {
      this.choose(ahead.run, ahead.thing, ahead.time);
      this.moment = ahead.time;
      this.draw();
    }
  }

  #listen() {
    const [first, last] = this.whole;
    const zoom = d3.zoom().scaleExtent([1, (last - first) / 1000]);
    zoom.filter((given) => {
      const event = d3.event || given; // of D3 5, or later
      return event.type === "wheel" ? event.ctrlKey : event.touches ? event.touches.length > 1 : !event.button;
    });
    const course = this;
    zoom.on("zoom", function () {
      const { k, x } = d3.zoomTransform(this);
      const width = this.clientWidth - gutterOf(this.clientWidth) - 8;
      const length = (last - first) / k;
      course.#move(first + (-x / k / width) * (last - first), length);
      course.draw();
    });
    for (const { canvas } of this.timelines) {
      d3.select(canvas).call(zoom).on("dblclick.zoom", null);
    }
    byId("moment").addEventListener("input", ({ target }) => {
      this.moment = +target.value;
      this.draw();
    });
    const actions = {
      earlier: () => this.step(-1),
      later: () => this.step(1),
      closer: () => this.zoom(2),
      farther: () => this.zoom(0.5),
      whole: () => this.zoom(1e-9),
    };
    for (const [id, action] of Object.entries(actions)) {
      byId(id).addEventListener("click", action);
    }
    const keys = { p: "earlier", n: "later", "+": "closer", "=": "closer", "-": "farther", 0: "whole" };
    document.addEventListener("keydown", (event) => {
      const action = actions[keys[event.key.toLowerCase()]];
      if (action && !event.ctrlKey && !event.metaKey && !event.altKey) {
        action();
      }
    });
    window.addEventListener("resize", () => this.draw());
    window.addEventListener("beforeprint", () => this.draw());
  }

  draw() {
    const slider = byId("moment");
    [slider.min, slider.max] = this.window;
    slider.value = this.moment;
    slider.step = (this.window[1] - this.window[0]) / 1000;
    byId("clock").textContent = `${(this.moment / SECOND).toFixed(3)} s`;
    for (const picture of [...this.timelines, ...this.networks]) {
      picture.draw();
    }
  }
}

/** Says row by row what colours and marks mean. */
function explainColours(runs) {
  const { title, verb } = runs[0].roleWords;
  const roles = verb
    ? [[COLOUR.leader, verb], [COLOUR.follower, "follows"], [COLOUR.candidate, "candidate"]]
    : [[COLOUR.follower, "up"]];
  const rows = {
    [title]: [...roles, [null, "— down"]],
    Suspected: [[COLOUR.suspicion, "correctly"], [COLOUR.falsePositive, "▼ false positive"]],
  };
  if (runs.some((run) => run.faults.length + Object.keys(run.verdicts).length > 0)) {
    rows["Faults and classes"] = CLASSES.map((each) => [each.colour, each.name]);
  }
  if (runs.some((run) => run.summary.clients)) {
    rows.Latency = [[null, "✕ no answer (grey: still awaited when the run ended)"]];
  }
  rows.Network = runs.every((run) => run.hasHeartbeats)
    ? [[colourOf("slow"), "slow heartbeats"], [null, "- - no heartbeats"]]
    : [[colourOf("slow"), "slow or lossy"], [null, "- - cut or down"]];
  for (const [title, entries] of Object.entries(rows)) {
    const line = d3.select("#legend").append("p");
    line.append("b").text(`${title}: `);
    for (const [colour, text] of entries) {
      const entry = line.append("span");
      if (colour) {
        entry.append("i").style("background", colour);
      }
      entry.append("span").text(text);
    }
  }
}

function start() {
  const runs = JSON.parse(byId("data").textContent).map((data) => new Run(data));
  const [run] = runs;
  const names = runs.map(({ name }) => name).join(" and ");
  document.title = `${names} · neural-consensus`;
  byId("title").textContent = names;
  const noun = run.count === 1 ? "server" : "servers";
  const servers = run.system ? `${run.system} ${noun}` : `${noun} without a protocol`;
  const { topology } = run.summary.options;
  byId("setting").textContent = `${run.count} ${servers} in the network ${topology}, ${inWords(run.end - run.begin)} of ${run.summary.real_time ? "real" : "simulated"} time${run.begin > 0 ? ` after a warm-up of ${inWords(run.begin)}` : ""}`;
  const course = new Course(runs);
  for (const each of runs) {
    if (runs.length > 1) {
      d3.select("#faults").append("h3").text(each.name);
    }
    tellSafety(byId("safety"), each, course);
    tellIncidents(byId("diagnoses"), each, course);
    tellFaults(byId("faults"), each, course);
    d3.select("#commands").append("pre").text(each.summary.command || "consensus-scenario --config=summary.json");
  }
  tellNumbers(byId("numbers"), runs);
  explainColours(runs);
  window.course = course; // for tests and the curious
}

start();
