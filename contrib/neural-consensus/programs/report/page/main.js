// SPDX-License-Identifier: MIT

// The page: one window of time, one moment and one choice for all that is drawn. The page's address
// holds them, as in #from=600&to=650&at=612.5&server=3&choice=0.fault.2.

const byId = (id) => document.getElementById(id);
const clamp = (value, least, most) => Math.min(Math.max(value, least), most);

/** Safari throws after 100 changes of the address in 30 s. Beyond this many, there is one a second at most. */
const PROMPT_ADDRESSES = 50;

class Course {
  #written = []; // when the address has changed

  constructor(runs) {
    this.runs = runs;
    this.whole = [d3.min(runs, (run) => run.begin), d3.max(runs, (run) => run.end)];
    this.servers = d3.range(1, d3.max(runs, (run) => run.count) + 1);
    this.details = new Details(byId("details"), this);
    this.timelines = runs.map((run) => {
      const canvas = d3.select("#timelines").append("canvas").attr("role", "img");
      canvas.attr("aria-label", `Faults, incidents, leaders, suspicions and answers of ${run.name}`);
      return new Timeline(canvas.node(), run, this);
    });
    this.networks = runs.map((run) => new Network(byId("networks"), run, this));
    this.events = runs.flatMap((run) => run.events).sort((a, b) => a.time - b.time);
    this.#listenToControls();
    this.#listenToTimelines();
  }

  /** Shows what the address holds. What it lacks, or what these runs do not have, is as at first. */
  readAddress() {
    clearTimeout(this.timer);
    const given = new URLSearchParams(location.hash.slice(1));
    const time = (name, usual) => (Number.isFinite(parseFloat(given.get(name))) ? parseFloat(given.get(name)) * SECOND : usual);
    const server = (name) => this.servers.find((id) => String(id) === given.get(name));
    const { faults } = this.runs[0];
    const [from, to] = [time("from", this.whole[0]), time("to", this.whole[1])];
    this.#move(from, to > from ? to - from : Infinity);
    this.moment = clamp(time("at", faults[0] ? momentIn(faults[0]) : d3.mean(this.whole)), ...this.whole);
    this.detector = given.get("detector");
    this.#lookAt(server("server") ?? faults.find((fault) => fault.server > 0)?.server ?? 1, server("observer"));
    const [run, type, index] = (given.get("choice") ?? "").split(".");
    this.choice = this.runs[+run]?.things[type]?.[+index];
    tellStory(this);
    this.draw();
    if (given.has("at")) {
      this.reveal(true);
    }
  }

  #writeAddress() {
    const { window: [from, to], moment, detector, server, observer, choice } = this;
    const seconds = (time) => +(time / SECOND).toFixed(6);
    const chosen = choice && `${this.runs.indexOf(choice.run)}.${choice.type}.${choice.index}`;
    const values = { from: seconds(from), to: seconds(to), at: seconds(moment), detector, server, observer, choice: chosen };
    const isOpening = chosen && !location.hash.includes("choice="); // so that Back closes the details
    const address = `#${new URLSearchParams(Object.entries(values).filter(([, value]) => value != null))}`;
    history[isOpening ? "pushState" : "replaceState"](null, "", address);
    this.#written.push(performance.now());
  }

  /** Draws after a change. The address waits for a drag to end, or for a key to be released. */
  update(isDragging = false) {
    this.draw();
    clearTimeout(this.timer);
    this.#written = this.#written.filter((time) => time > performance.now() - 30000);
    const isBusy = this.#written.length >= PROMPT_ADDRESSES;
    if (isDragging || isBusy) {
      this.timer = setTimeout(() => this.#writeAddress(), isBusy ? 1000 : 100);
    } else {
      this.#writeAddress();
    }
  }

  /** Without an observer, all live ones look at the server. No server observes itself. */
  #lookAt(server, observer) {
    [this.server, this.observer] = [server, observer && observer !== server ? observer : undefined];
  }

  shows(time) {
    return time >= this.window[0] && time <= this.window[1];
  }

  /** Goes to a moment, and shows what is known of a thing, if there is one. */
  choose(thing, time, isFromAfar = false) {
    this.choice = thing;
    this.moment = clamp(time, ...this.whole);
    if (thing?.observer) {
      this.#lookAt(thing.target, thing.observer);
    } else if (thing?.server > 0 && (thing.server !== this.server || thing.type !== "server")) {
      this.#lookAt(thing.server);
    } else if (thing?.links?.length > 0) {
      this.#lookAt(...thing.links[0]); // as the receiver sees the sender
    }
    const length = this.window[1] - this.window[0];
    if (!this.shows(this.moment)) {
      this.#move(this.moment - length / 2, length);
    }
    this.update();
    if (thing) {
      this.reveal(isFromAfar);
    }
  }

  /** Scrolls to the details, and from afar also to the top of the timeline. */
  reveal(isFromAfar) {
    if (isFromAfar) {
      (this.runs.indexOf(this.choice?.run) > 0 ? this.timelines[1].canvas : byId("look")).scrollIntoView();
    }
    byId("details").scrollIntoView({ block: "nearest" });
  }

  chooseDetector(name) {
    this.detector = name;
    this.choice = this.choice?.type === "incident" ? undefined : this.choice;
    tellStory(this);
    this.update();
  }

  /** Has the window begin at a time, as far as the run goes. */
  #move(from, length) {
    const [first, last] = this.whole;
    const size = clamp(length, 1000, last - first);
    const start = clamp(from, first, last - size);
    this.window = [start, start + size];
  }

  /** Holds the moment in its place. Early in a chosen fault or incident, it holds the start and what follows. */
  zoom(factor) {
    const [from, to] = this.window;
    const length = (to - from) / factor;
    const isNearStart = ["fault", "incident"].includes(this.choice?.type) && this.moment <= momentIn(this.choice) + 1;
    if (isNearStart && this.shows(this.choice.start)) {
      this.#move(this.choice.start - length / 4, length);
      this.moment = clamp(this.moment, ...this.window);
    } else {
      const centre = this.shows(this.moment) ? this.moment : (from + to) / 2;
      this.#move(centre - (centre - from) / factor, length);
    }
    this.update();
  }

  /** Chooses the next of these {time, thing}, or the one before. */
  #step(stops, direction) {
    const stop = direction > 0 ? stops.find(({ time }) => time > this.moment) : stops.findLast(({ time }) => time < this.moment);
    if (stop) {
      this.choose(stop.thing, stop.time);
    }
  }

  /** Downloads the timelines as they are zoomed, with up to three times the pixels of a screen. */
  #save() {
    const parts = this.runs.map((run) => new Timeline(document.createElement("canvas"), run, this));
    const margin = 30;
    parts.forEach((part) => part.draw(1000, 1, true));
    const ratio = sharpest(3, d3.sum(parts, ({ canvas }) => canvas.height + margin));
    parts.forEach((part) => part.draw(1000, ratio, true));
    const picture = document.createElement("canvas");
    picture.width = parts[0].canvas.width + 2 * margin;
    picture.height = d3.sum(parts, ({ canvas }) => canvas.height + margin);
    const pen = Object.assign(picture.getContext("2d"), { fillStyle: "#fff" });
    pen.fillRect(0, 0, picture.width, picture.height);
    let top = 0;
    for (const { canvas } of parts) {
      pen.drawImage(canvas, margin, top);
      top += canvas.height + margin;
    }
    const download = `${this.runs.map(({ name }) => name).join("-")}-timeline.png`;
    picture.toBlob((blob) => Object.assign(document.createElement("a"), { download, href: URL.createObjectURL(blob) }).click());
  }

  #listenToControls() {
    const requests = () => (this.choice?.run ?? this.runs[0]).operations.map((thing) => ({ time: thing.call, thing }));
    const events = () => this.events.filter(({ thing }) => thing.type !== "suspicion" || thing.detector === thing.run.shown(this.detector));
    const actions = [
      ["earlier", "p", () => this.#step(events(), -1)],
      ["later", "n", () => this.#step(events(), 1)],
      ["previous", ",", () => this.#step(requests(), -1)],
      ["next", ".", () => this.#step(requests(), 1)],
      ["closer", "+=", () => this.zoom(2)],
      ["farther", "-", () => this.zoom(0.5)],
      ["whole", "0", () => this.zoom(1e-9)],
      ["save", "", () => this.#save()],
    ];
    actions.forEach(([id, , action]) => byId(id).addEventListener("click", action));
    document.addEventListener("keydown", (event) => {
      const { key, target, ctrlKey, metaKey, altKey } = event;
      const action = actions.find(([, keys]) => [...keys].includes(key.toLowerCase()))?.[2];
      const isTyping = target.id === "server" && key === "0" && this.servers.length >= 10;
      if (key === "Escape" && this.choice) {
        this.choose(undefined, this.moment);
      } else if (action && !ctrlKey && !metaKey && !altKey && !isTyping) {
        event.preventDefault(); // or a menu would take the key, too
        action();
      }
    });
    byId("requests").hidden = this.runs.every(({ operations }) => operations.length === 0);
    byId("observer").parentElement.hidden = this.runs.every(({ verdicts }) => Object.keys(verdicts).length === 0);
    byId("moment").addEventListener("input", ({ target }) => {
      this.moment = +target.value;
      this.choice = this.choice?.type === "server" ? this.choice : undefined; // whose details follow the moment
      this.update(true);
    });
    byId("server").append(...this.servers.map((id) => new Option(id)));
    byId("observer").append(new Option("all live observers", ""), ...this.servers.map((id) => new Option(`server ${id}`, id)));
    const look = () => {
      this.#lookAt(+byId("server").value, +byId("observer").value);
      const run = [this.choice?.run, ...this.runs].find((each) => each?.count >= this.server);
      this.choose(run.things.server[this.server - 1], this.moment);
    };
    ["server", "observer"].forEach((id) => byId(id).addEventListener("change", look));
    window.addEventListener("hashchange", () => this.readAddress());
    window.addEventListener("resize", () => this.draw());
    window.addEventListener("beforeprint", () => this.timelines.forEach((each) => each.draw(1000, 3, true)));
    window.addEventListener("afterprint", () => this.draw());
  }

  #listenToTimelines() {
    for (const timeline of this.timelines) {
      const { canvas } = timeline;
      const zoom = d3.zoom().scaleExtent([1, (this.whole[1] - this.whole[0]) / 1000]).clickDistance(3);
      zoom.filter((given) => {
        const event = d3.event || given; // of D3 5, or later
        return event.type === "wheel" ? event.ctrlKey : event.touches ? event.touches.length > 1 : !event.button;
      });
      zoom.on("zoom", () => {
        const [from, to] = d3.zoomTransform(canvas).rescaleX(timeline.x.copy().domain(this.whole)).domain();
        this.#move(from, to - from);
        this.update(true);
      });
      d3.select(canvas).call(zoom).on("dblclick.zoom", null);
      canvas.addEventListener("click", ({ offsetX, offsetY }) => {
        const thing = timeline.sheet.thingAt(offsetX, offsetY);
        const time = offsetX < timeline.sheet.left ? this.moment : timeline.x.invert(offsetX);
        this.choose(thing, thing?.call ?? (thing?.end ? clamp(time, thing.start, thing.end) : time));
      });
    }
  }

  draw() {
    const slider = byId("moment");
    [slider.min, slider.max] = this.window;
    slider.step = (this.window[1] - this.window[0]) / 1000;
    slider.value = this.moment;
    byId("clock").textContent = exactly(this.moment, 3);
    byId("server").value = this.server;
    byId("observer").value = this.observer ?? "";
    d3.selectAll("#faults tbody tr").classed("chosen", (thing) => thing === this.choice);
    for (const timeline of this.timelines) {
      timeline.draw(byId("timelines").clientWidth, window.devicePixelRatio || 1);
      const [left, right] = this.whole.map(timeline.x); // D3's zoom goes on from this window
      const scale = (right - left) / (timeline.sheet.right - timeline.sheet.left);
      timeline.canvas.__zoom = d3.zoomIdentity.translate(left - scale * timeline.sheet.left, 0).scale(scale);
    }
    this.networks.forEach((network) => network.draw());
    this.details.draw();
  }
}

function start() {
  const runs = JSON.parse(byId("data").textContent).map((data) => new Run(data));
  tellRuns(runs);
  window.course = new Course(runs); // for tests and the curious
  window.course.readAddress();
}

start();
