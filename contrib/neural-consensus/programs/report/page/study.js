// SPDX-License-Identifier: MIT

// A study or a sweep: its pictures and tables, and its runs by the options in which they differ.

/** Names of the options that are not the same in all runs. */
function variedIn(runs) {
  const names = new Set(runs.flatMap(({ options }) => Object.keys(options)));
  return [...names].filter((name) => {
    return new Set(runs.map(({ options }) => JSON.stringify(options[name]))).size > 1;
  });
}

/** A cell of a table with as many digits as somebody compares. */
function shortly(text) {
  return /^-?\d*\.\d{4,}$/.test(text) ? String(+(+text).toPrecision(5)) : text;
}

function showRuns(place, runs) {
  const varied = variedIn(runs);
  const head = ["Run", ...varied, "Seed", "Safety", "Answers per second", "99th percentile of latency", "Command"];
  const keyOf = ({ options, seed }) => [...varied.map((name) => String(options[name])), seed];
  const sorted = [...runs].sort((a, b) => {
    const [ofA, ofB] = [keyOf(a), keyOf(b)];
    const i = ofA.findIndex((value, k) => value !== ofB[k]);
    return i < 0 ? 0 : String(ofA[i]).localeCompare(ofB[i], "en", { numeric: true });
  });
  const rows = sorted.map(({ folder, report, command, seed, options, safety, clients }) => [
    report ? { text: folder, link: report.split("/").map(encodeURIComponent).join("/") } : folder,
    ...varied.map((name) => [options[name] ?? ""].flat().join(" ")),
    seed,
    safety?.verdict.replace("unsafe", "UNSAFE") ?? "not checked",
    clients?.throughput_per_s.toFixed(2) ?? "",
    clients?.latency_s.p99 == null ? "" : `${clients.latency_s.p99.toFixed(3)} s`,
    command,
  ]);
  tableOf(place, head, rows);
}

function showStudy({ name, pictures, tables, runs }) {
  document.title = `${name} · neural-consensus`;
  document.getElementById("title").textContent = name;
  document.getElementById("setting").textContent = runs.length > 0 ? `${runs.length} runs` : "";
  for (const picture of pictures) {
    const figure = d3.select("#pictures").append("figure");
    figure.append("img").attr("alt", picture.name).attr("src", `data:image/png;base64,${picture.base64}`);
  }
  for (const table of tables) {
    d3.select("#tables").append("h2").text(table.name);
    if (table.problem) {
      d3.select("#tables").append("p").text(`Left out: ${table.problem}`);
      continue;
    }
    tableOf(document.getElementById("tables"), table.header, table.rows.map((row) => row.map(shortly)));
    if (table.count > table.rows.length) {
      const rest = `The first ${table.rows.length} of ${table.count} rows; the file has all.`;
      d3.select("#tables").append("p").text(rest);
    }
  }
  if (runs.length > 0) {
    d3.select("#runs").append("h2").text("Runs");
    showRuns(document.getElementById("runs"), runs);
  }
}

showStudy(JSON.parse(document.getElementById("data").textContent));
