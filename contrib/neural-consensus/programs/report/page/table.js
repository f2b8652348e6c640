// SPDX-License-Identifier: MIT

/** A table from rows of texts, of things to choose ({text, choose}), and of links ({text, link}). */
function tableOf(place, head, rows) {
  const table = d3.select(place).append("div").attr("class", "wide").append("table");
  table.append("thead").append("tr").selectAll("th").data(head).enter().append("th").attr("scope", "col").text((text) => text);
  const body = table.append("tbody");
  for (const row of rows) {
    const line = body.append("tr");
    for (const cell of row) {
      const td = line.append("td");
      if (typeof cell === "object" && cell.choose) {
        td.append("button").attr("type", "button").attr("class", "link").text(cell.text).on("click", cell.choose);
      } else if (typeof cell === "object" && cell.link) {
        td.append("a").attr("href", cell.link).text(cell.text);
      } else {
        td.attr("title", String(cell).length > 50 ? cell : null).text(cell);
      }
    }
  }
  return table;
}
