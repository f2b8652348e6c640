// SPDX-License-Identifier: MIT

/** A table from rows of texts, of links ({text, link}), and of functions that fill a cell. */
function tableOf(place, head, rows) {
  const table = d3.select(place).append("div").attr("class", "wide").append("table");
  table.append("thead").append("tr").selectAll("th").data(head).enter().append("th").attr("scope", "col").text((text) => text);
  const body = table.append("tbody");
  for (const row of rows) {
    const line = body.append("tr");
    for (const cell of row) {
      const td = line.append("td");
      if (typeof cell === "function") {
        cell(td);
      } else if (typeof cell === "object" && cell.link) {
        td.append("a").attr("href", cell.link).text(cell.text);
      } else {
        td.attr("title", String(cell).length > 50 ? cell : null).text(cell);
      }
    }
  }
  return table;
}
