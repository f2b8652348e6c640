// SPDX-License-Identifier: MIT

// What a run left, ready to be asked what was the case at a moment. All times are microseconds; the
// form of the data is that of programs/report/run-data.h.

const SECOND = 1e6;

/** The times of a list that has the first one and then the steps between them. */
function timesOf(steps) {
  let time = 0;
  return steps.map((step) => (time += step));
}

/** Position of the last of these times that is not after `time`, -1 for none. */
const lastAt = (times, time) => d3.bisectRight(times, time) - 1;

/** A time for people: 5.09 s, 12.4 ms. */
function inWords(micros) {
  const size = Math.abs(micros);
  if (size < SECOND / 10) {
    return `${+(micros / 1000).toPrecision(3)} ms`;
  }
  return `${(micros / SECOND).toFixed(size < 100 * SECOND ? 2 : 1)} s`;
}

const secondsInWords = (seconds) => (seconds == null ? "–" : inWords(seconds * SECOND));
const exactly = (time, decimals = 6) => `${(time / SECOND).toFixed(decimals)} s`;
const counted = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;
const slownessOf = (place) => `${place.startsWith("the path ") ? "Natural slowness" : "Congestion"} of ${place}`;
const serversIn = (ids) => `${ids.length === 1 ? "server" : "servers"} ${ids.join(", ")}`;

const CUTTING_FAULTS = ["partition", "blackout"];
const IMPAIRING_FAULTS = ["slow-link", "omission", "flapping"];

/** The brief form writes the errors of a detector in capitals. */
const isError = (words) => /^[A-Z]{5}/.test(words);

/** A moment at which a fault or an incident has had time to show. */
const momentIn = ({ start, end }) => start + Math.min((end - start) / 2, 10 * SECOND);

/** The classes of a verdict that have at least 3 %, the likeliest first: ["crashed 71 %", ...]. */
function likeliestOf(verdict) {
  const shares = (verdict?.shares ?? []).map((share, i) => [Math.round(share), CLASSES[i].name]);
  return shares.filter(([share]) => share >= 3).sort(([a], [b]) => b - a).map(([share, name]) => `${name} ${share} %`);
}

/** The class that a detector should report for a fault. */
function classOf({ kind, detail }) {
  if (kind.endsWith("-crash")) {
    return "crashed";
  }
  if (kind.startsWith("byzantine")) {
    return "byzantine";
  }
  if ([...CUTTING_FAULTS, "flapping"].includes(kind)) {
    return "partitioned";
  }
  return kind === "clock-skew" ? "healthy" : detail?.includes("ended=crash") ? "pre-failure" : "slow";
}

class Run {
  #lastVerdicts;

  constructor(data) {
    this.name = data.name;
    this.summary = data.summary;
    [this.begin, this.end] = [data.begin, data.end]; // the warm-up is left out
    this.count = data.servers;
    this.servers = d3.range(1, this.count + 1);
    this.hosts = data.summary.network.hosts || this.servers.map((id) => `server-${id}`);
    const { raft, tendermint, cluster, system } = data.summary;
    this.system = raft ? "Raft" : tendermint ? "Tendermint" : cluster ? system : ""; // none without a protocol
    this.cluster = raft ?? tendermint ?? cluster ?? {};
    this.hasLeaders = !tendermint && this.system !== "" && this.cluster.leaderless_s !== null;
    this.roleWords = tendermint ? { title: "Proposer", verb: "proposes" }
      : this.hasLeaders ? { title: "Leader", verb: "leads" } : { title: "Running" };
    const servers = this.system ? counted(this.count, `${this.system} server`)
      : `${counted(this.count, "server")} without a protocol`;
    const acting = data.summary.acts_on ? `, acting on ${data.summary.acts_on}` : "";
    this.title = `${servers} in the network ${data.summary.options.topology}${acting}`;
    this.faults = data.faults.map((fault, i) => ({
      ...fault,
      ...Run.#placeOf(fault.target),
      end: fault.end < 0 ? this.end : fault.end,
      isEndless: fault.end < 0,
      number: i + 1,
      failureClass: classOf(fault),
    }));
    this.injected = this.faults.filter(({ detail }) => detail !== "cause=no-path"); // those of the summary
    this.incidents = data.incidents.map((each) => ({ ...each, ...Run.#placeOf(each.target) })).sort((a, b) => a.start - b.start);
    this.verdicts = data.verdicts || {};
    for (const verdicts of Object.values(this.verdicts).flatMap(Object.values)) {
      [verdicts.live, verdicts.time, verdicts.anomalyTime] = [verdicts.live, verdicts.time, verdicts.anomaly_time].map(timesOf);
      verdicts.anomaly = verdicts.anomaly.map((eighths) => 2 ** (eighths / 8));
    }
    this.votes = data.votes && { time: timesOf(data.votes.time), margin: data.votes.margin };
    this.links = new Map(Object.entries(data.links || {}));
    this.hasHeartbeats = this.links.size > 0;
    for (const link of this.links.values()) {
      link.usual = d3.median(link.delay.filter((delay) => delay >= 0));
    }
    this.#readRoles(data.roles);
    this.#readSuspicions(data.suspicions);
    const reasons = new Map((data.reasons || []).map((row) => [row.slice(0, 4).join(), row[4]]));
    for (const span of this.suspicions) {
      span.reason = reasons.get([span.start, span.observer, span.target, span.detector].join());
    }
    this.congestion = data.congestion ?? [];
    this.proofs = data.proofs ?? [];
    this.incidentLog = data.incidentLog; // older runs have none
    this.mistakes = data.mistakes || [];
    this.heartbeats = data.heartbeats ?? {};
    this.#readOperations(data.operations, data.replication);
    this.#listThings();
  }

  /** Gives all that a reader can choose a type and an index, by which an address names it. */
  #listThings() {
    this.things = {
      fault: this.faults,
      incident: this.incidents,
      suspicion: this.suspicions,
      mistake: this.mistakes,
      congestion: this.congestion,
      operation: this.operations,
      server: this.servers.map((server) => ({ server })),
    };
    for (const [type, things] of Object.entries(this.things)) {
      things.forEach((thing, index) => Object.assign(thing, { run: this, type, index }));
    }
  }

  /** The verdicts and rows of a detector, or those of the main one if it has none in this run. */
  tableOf(detector) {
    return this.summary.brief.find((table) => table.detector === detector) ?? this.summary.brief[0];
  }

  /** The name of the detector that the page is about. */
  shown(detector) {
    return this.tableOf(detector).detector || this.detectors[0];
  }

  /** The other faults that held at some time of this one. */
  overlapsOf(fault) {
    return this.faults.filter((other) => other !== fault && other.start < fault.end && fault.start < other.end);
  }

  /** Of those observers that give verdicts at a time: the mean probabilities, and the median score. */
  verdictAt(detector, target, observers, time) {
    const pairs = observers.map((id) => this.verdicts[detector]?.[`${id}>${target}`]);
    const live = pairs.filter((pair) => pair && lastAt(pair.live, time) % 2 === 0);
    const rows = live.map((pair) => lastAt(pair.time, time) * CLASSES.length);
    const shares = CLASSES.map((_, i) => d3.mean(live, ({ percent }, k) => percent[rows[k] + i]) ?? 0);
    const anomaly = d3.median(live, (pair) => pair.anomaly[lastAt(pair.anomalyTime, time)]);
    return { time, observers: live.length, shares, anomaly };
  }

  /** Each change of that verdict, by one observer or by all. */
  verdictsOn(detector, target, observer) {
    const key = [detector, target, observer].join();
    if (this.#lastVerdicts?.key !== key) {
      const observers = observer ? [observer] : this.servers;
      const pairs = observers.flatMap((id) => this.verdicts[detector][`${id}>${target}`] ?? []);
      const changes = new Set(pairs.flatMap(({ live, time, anomalyTime }) => live.concat(time, anomalyTime)));
      const times = [...changes].sort(d3.ascending);
      const verdicts = times.map((time) => this.verdictAt(detector, target, observers, time));
      this.#lastVerdicts = { key, times, verdicts };
    }
    return this.#lastVerdicts;
  }

  /** Moments worth a look: faults, their ends, new leaders, and the first to suspect a server. */
  get events() {
    const events = this.faults.flatMap((thing) => [thing.start, thing.end].map((time) => ({ time, thing })));
    for (const [server, { time, role }] of this.hasLeaders ? this.roles : []) {
      const elected = time.filter((_, i) => Run.leads(role[i]) && !Run.leads(role[i - 1]));
      events.push(...elected.map((each) => ({ time: each, thing: this.things.server[server - 1] })));
    }
    const until = new Map(); // a server is suspected by its first observer to its last
    for (const span of this.suspicions) {
      const key = `${span.detector} ${span.target}`;
      if (span.start > (until.get(key) ?? -1)) {
        events.push({ time: span.start, thing: span });
      }
      until.set(key, Math.max(until.get(key) ?? -1, span.end));
    }
    return events.filter(({ time }) => time >= this.begin && time < this.end);
  }

  /** The last event of each incident that was open at a time. */
  openIncidentsAt(time) {
    const latest = new Map();
    for (const event of this.incidentLog.filter((each) => each.time <= time)) {
      latest.set(`${event.incident} ${event.detector}`, event);
    }
    return [...latest.values()].filter(({ change }) => change !== "closed");
  }

  /** The servers that were known to have lied at a time. */
  provenLiarsAt(time) {
    const known = this.incidentLog?.filter((event) => event.time <= time) ?? this.incidents.filter(({ start }) => start <= time);
    return new Set(known.filter(({ proven }) => proven).map(({ target }) => target));
  }

  /** Which servers, or which paths between servers, a fault is at: 5, or 1>2/3-4. */
  static #placeOf(target) {
    const links = [];
    for (const [, from, way, to] of target.matchAll(/(\d+)([>-])(\d+)/g)) {
      links.push([+from, +to]);
      if (way === "-") {
        links.push([+to, +from]);
      }
    }
    return { server: links.length > 0 ? 0 : +target, links };
  }

  #readRoles(roles) {
    this.roles = new Map(this.servers.map((id) => [id, { time: [], role: [], term: [] }]));
    timesOf(roles.time).forEach((time, i) => {
      const own = this.roles.get(roles.server[i]);
      own.time.push(time);
      own.role.push(roles.roles[roles.role[i]]);
      own.term.push(roles.term[i]);
    });
  }

  /** Rows of suspicions.csv become spans, each from the first suspicion to the next trust. */
  #readSuspicions(rows) {
    this.detectors = Object.keys(this.summary.detectors);
    this.suspicions = [];
    const open = new Map();
    timesOf(rows.time).forEach((time, i) => {
      const [observer, target] = [rows.observer[i], rows.target[i]];
      const detector = rows.detectors[rows.detector[i]];
      const key = `${detector} ${observer} ${target}`;
      const span = open.get(key);
      if (rows.suspected[i] && !span) {
        const fresh = { detector, observer, target, start: time, end: Infinity, level: rows.level[i] };
        open.set(key, fresh);
        this.suspicions.push(fresh);
      } else if (!rows.suspected[i] && span) {
        span.end = time;
        open.delete(key);
      }
    });
    for (const span of this.suspicions) {
      span.end = Math.min(span.end, this.#deathAfter(span.observer, span.start), this.end);
    }
  }

  /** When a server's process next dies, and forgets whom it suspects. */
  #deathAfter(server, time) {
    const { time: times, role } = this.roles.get(server);
    for (let i = lastAt(times, time) + 1; i < times.length; ++i) {
      if (role[i] === "down") {
        return times[i];
      }
    }
    return Infinity;
  }

  /** When a server last came back before a time, -Infinity if it never had. */
  restartBefore(server, time) {
    const { time: times, role } = this.roles.get(server);
    return times.findLast((each, i) => each <= time && role[i - 1] === "down" && role[i] !== "down") ?? -Infinity;
  }

  #readOperations(operations, replication) {
    this.operations = [];
    if (!operations) {
      return;
    }
    timesOf(operations.time).forEach((call, i) => {
      const took = operations.took[i];
      const isPut = operations.put[i] === 1;
      const key = operations.keys[operations.key[i]];
      this.operations.push({ call, took, isPut, key, client: operations.client[i], copies: [] });
    });
    if (replication) {
      timesOf(replication.operation).forEach((operation, i) => {
        this.operations[operation].copies.push({
          server: replication.server[i],
          index: replication.index[i],
          logged: replication.logged[i],
          stored: replication.stored[i],
          committed: replication.committed[i],
        });
      });
    }
  }

  /** The heartbeats around the suspicions of a pair, with the delay -1 if they were lost. */
  heartbeatsOf(observer, target) {
    const { sent = [], sequence, delay } = this.heartbeats[`${observer}>${target}`] ?? {};
    return timesOf(sent).map((time, i) => ({ sent: time, sequence: sequence[i], delay: delay[i] }));
  }

  /** When the first server knew each write to be committed, or the client did, in order. */
  get commits() {
    this.committed = this.committed ?? this.operations.filter(({ isPut }) => isPut).map(({ call, took, copies }) => {
      const known = [took, ...copies.map(({ committed }) => committed)].filter((after) => after >= 0);
      return call + d3.min(known);
    }).filter((time) => time >= 0).sort(d3.ascending);
    return this.committed;
  }

  /** A server's role and term; "starting" before it has any. */
  roleAt(server, time) {
    const { time: times, role, term } = this.roles.get(server);
    const i = lastAt(times, time);
    return i < 0 ? { role: "starting", term: 0 } : { role: role[i], term: term[i] };
  }

  /** The server that leads, 0 for none; of two that believe so, the one with the later term. */
  leaderAt(time) {
    let leader = { term: -1, id: 0 };
    for (const id of this.servers) {
      const { role, term } = this.roleAt(id, time);
      if (Run.leads(role) && term > leader.term) {
        leader = { term, id };
      }
    }
    return leader.id;
  }

  static leads(role) {
    return role === "leader" || role === "proposer";
  }

  /** Whether somebody still waited for an answer when the run ended. */
  isOpen({ call, took }) {
    return took < 0 && call > this.end - 5 * SECOND; // for which clients wait
  }

  faultsAt(time) {
    return this.faults.filter(({ start, end, isEndless }) => start <= time && (time < end || isEndless));
  }

  suspicionsAt(time, name) {
    return this.suspicions.filter(({ detector, start, end }) => detector === name && start <= time && time < end);
  }

  /** The first of these suspicions or false positives that overlaps one of the same observer. */
  static overlapIn(spans, { detector, observer, target, start, end }) {
    const isSame = (span) => span.detector === detector && span.observer === observer && span.target === target;
    return spans.find((span) => isSame(span) && span.start < end && span.end > start);
  }

  /** The state of the path between two servers at a moment, and its description. */
  linkAt(a, b, time) {
    return this.hasHeartbeats ? this.#linkByHeartbeats(a, b, time) : this.#linkByFaults(a, b, time);
  }

  /** What the injected faults do to a path. */
  #linkByFaults(a, b, time) {
    if ([a, b].some((id) => this.roleAt(id, time).role === "down")) {
      return { state: "silent", text: "a server is down" };
    }
    const isOnPath = ({ kind, server, links }) => links.length > 0
      ? links.some((way) => way.includes(a) && way.includes(b))
      : [a, b].includes(server) && [...CUTTING_FAULTS, ...IMPAIRING_FAULTS].includes(kind);
    const kinds = this.faultsAt(time).filter(isOnPath).map(({ kind }) => kind);
    if (kinds.length === 0) {
      return { state: "usual", text: "no fault" };
    }
    return { state: kinds.some((kind) => CUTTING_FAULTS.includes(kind)) ? "silent" : "slow", text: kinds.join(", ") };
  }

  /** How heartbeats between two servers fared in the second of this moment, in the worse way. */
  #linkByHeartbeats(a, b, time) {
    const silent = { state: "silent", text: "heartbeats are lost" };
    const second = Math.floor((time - this.begin) / SECOND);
    const ways = [`${a}>${b}`, `${b}>${a}`].map((way) => this.links.get(way)).filter(Boolean);
    if (ways.length > 0 && [a, b].some((id) => this.roleAt(id, time).role === "down")) {
      return silent;
    }
    const sent = ways.filter(({ delay, lost }) => delay[second] >= 0 || lost[second] > 0);
    if (sent.length === 0) {
      return { state: "unused" };
    }
    if (sent.some(({ delay }) => delay[second] < 0)) {
      return silent;
    }
    const delay = d3.max(sent, (way) => way.delay[second]);
    const usual = d3.max(sent, (way) => way.usual);
    const isSlow = delay > 2 * usual && delay > usual + 1000;
    return { state: isSlow ? "slow" : "usual", text: `heartbeats take ${inWords(delay)}` };
  }
}
