// SPDX-License-Identifier: MIT

// The cluster at one moment: servers on a circle, and how heartbeats fare between them.
// A run without heartbeats shows the paths that its faults are at.

const ROLE = {
  leader: { colour: COLOUR.leader, text: "leads" },
  proposer: { colour: COLOUR.leader, text: "proposes" },
  candidate: { colour: COLOUR.candidate, text: "candidate" },
  "pre-candidate": { colour: COLOUR.candidate, text: "candidate" },
  down: { colour: "#fff", text: "down" },
};
const LINK = {
  usual: { colour: "#b5b5b5", width: 1, dashes: null },
  slow: { colour: colourOf("slow"), width: 3, dashes: null },
  silent: { colour: COLOUR.ink, width: 1.5, dashes: "5 4" },
};
const [SIZE, RADIUS] = [300, 92];

class Network {
  constructor(place, run, course) {
    this.run = run;
    this.course = course;
    this.figure = place.appendChild(document.createElement("figure"));
    if (course.runs.length > 1) {
      d3.select(this.figure).append("h3").text(run.name);
    }
    this.places = run.servers.map((id, i) => {
      const angle = (2 * Math.PI * i) / run.count;
      return { id, x: SIZE / 2 + RADIUS * Math.sin(angle), y: SIZE / 2 - RADIUS * Math.cos(angle) };
    });
    this.svg = d3.select(this.figure).append("svg").attr("viewBox", `-45 -6 ${SIZE + 90} ${SIZE + 12}`);
    this.svg.attr("role", "img").attr("aria-label", `Servers of ${run.name} at the chosen moment`);
    this.caption = this.figure.appendChild(document.createElement("figcaption"));
  }

  draw() {
    const { run, svg } = this;
    const time = this.course.moment;
    svg.selectAll("*").remove();
    for (const a of this.places) {
      for (const b of this.places.slice(a.id)) {
        this.#drawLink(a, b, time);
      }
    }
    const faults = run.faultsAt(time);
    const { choice } = this.course;
    const detector = choice?.run === run && choice.observer ? choice.detector : run.shown(this.course.detector);
    const suspicions = run.suspicionsAt(time, detector);
    for (const place of this.places) {
      this.#drawServer(place, time, faults, suspicions);
    }
    this.caption.textContent = this.#describe(time, faults, suspicions, detector);
  }

  #drawLink(a, b, time) {
    const { state, text } = this.run.linkAt(a.id, b.id, time);
    if (state === "unused") {
      return;
    }
    const { colour, width, dashes } = LINK[state];
    const line = this.svg.append("line").attr("x1", a.x).attr("y1", a.y).attr("x2", b.x).attr("y2", b.y);
    line.attr("stroke", colour).attr("stroke-width", width).attr("stroke-dasharray", dashes);
    line.append("title").text(`${a.id} and ${b.id}: ${text}`);
  }

  #drawServer({ id, x, y }, time, faults, suspicions) {
    const size = this.run.count > 10 ? 11 : 19;
    const { role } = this.run.roleAt(id, time);
    const look = ROLE[role] || { colour: COLOUR.follower, text: "" };
    const fault = faults.find(({ server }) => server === id);
    const group = this.svg.append("g").attr("transform", `translate(${x},${y})`);
    group.style("cursor", "pointer").on("click", () => this.course.choose(this.run.things.server[id - 1], time, true));
    const circle = group.append("circle").attr("r", size).attr("fill", look.colour);
    circle.attr("stroke", fault ? colourOf(fault.failureClass) : COLOUR.quiet).attr("stroke-width", fault ? 4 : 1);
    const isDark = look.colour === COLOUR.leader;
    const name = group.append("text").attr("text-anchor", "middle").attr("dy", "0.35em").text(id);
    name.attr("fill", isDark ? "#fff" : COLOUR.ink).attr("font-weight", 600);
    group.append("title").text(`${this.run.hosts[id - 1]}: ${role}`);
    if (this.run.count > 10) {
      return;
    }
    const observers = new Set(suspicions.filter((each) => each.target === id).map((each) => each.observer));
    const texts = [look.text, ...(observers.size > 0 ? ["suspected", `by ${counted(observers.size, "peer")}`] : [])].filter(Boolean);
    // Outside of the circle, where no other server is.
    const [right, down] = [(x - SIZE / 2) / RADIUS, (y - SIZE / 2) / RADIUS];
    const isBeside = Math.abs(right) > 0.65;
    const height = 15 * texts.length;
    const top = isBeside ? -height / 2 : down > 0 ? size + 2 : -size - 4 - height;
    texts.forEach((text, i) => {
      const line = group.append("text").attr("class", "note").attr("y", top + 12 + 15 * i).text(text);
      line.attr("x", isBeside ? Math.sign(right) * (size + 4) : 0);
      line.attr("text-anchor", isBeside ? (right > 0 ? "start" : "end") : "middle");
    });
  }

  #describe(time, faults, suspicions, detector) {
    const { run } = this;
    const leader = run.leaderAt(time);
    const { verb } = run.roleWords;
    const broken = faults.map(({ title }) => title).join(", ");
    const suspected = [...new Set(suspicions.map(({ target }) => target))].sort(d3.ascending);
    const liars = run.provenLiarsAt(time);
    return [
      ...(verb ? [leader ? `Server ${leader} ${verb}.` : "No server leads."] : []),
      broken ? `Broken: ${broken}.` : "Nothing is broken.",
      run.detectors.length === 0 ? "No detector watches."
        : suspected.length > 0 ? `${detector} suspects ${serversIn(suspected)}.` : `${detector} suspects no server.`,
      ...(run.incidentLog ? [this.#diagnosisAt(time)] : []),
      ...(liars.size > 0 ? [`Proven to have lied: ${serversIn([...liars])}.`] : []),
      ...(run.hasHeartbeats ? [] : ["The lines show injected faults; with --heartbeat-trace, they show delays."]),
    ].join(" ");
  }

  /** The open incidents of the chosen detector, in the words that they had at a time. */
  #diagnosisAt(time) {
    const wordsOf = (event) => {
      const left = Math.round(Math.max(event.time + event.timeLeft - time, 0) / SECOND);
      const end = event.cause === "memory" ? "empty" : "exhausted";
      return event.timeLeft === null ? event.diagnosis : `${event.diagnosis}, ${end} in ${left} s at this rate`;
    };
    const { detector } = this.run.tableOf(this.course.detector);
    const open = this.run.openIncidentsAt(time).filter((event) => event.detector === detector);
    return open.length === 0 ? "No incident is open." : `Diagnosis by ${detector}: ${open.map(wordsOf).join("; ")}.`;
  }
}
