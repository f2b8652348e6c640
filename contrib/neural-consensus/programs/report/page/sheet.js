// SPDX-License-Identifier: MIT

// A canvas with time from left to right. It remembers where it has drawn each thing, so that a
// click finds what the reader sees.

const FONT = { plain: "11px system-ui, sans-serif", title: "600 12px system-ui, sans-serif" };

/** The ratio of pixels, or a lower one with which a canvas of this height stays within the 4,096 pixels of iOS. */
const sharpest = (ratio, height) => Math.min(ratio, Math.max(4096 / height, 1));

class Sheet {
  #places = [];

  /** The left part of the width names the lanes, and the rest shows a window of time. */
  constructor(canvas, width, window) {
    this.canvas = canvas;
    this.pen = canvas.getContext("2d");
    this.width = width;
    [this.left, this.right] = [width < 600 ? 78 : 150, width - 8];
    this.x = d3.scaleLinear(window, [this.left, this.right]);
  }

  /** Makes it white. Each of its pixels has `ratio` times as many of the canvas in each direction. */
  clear(height, wanted) {
    const ratio = sharpest(wanted, height);
    [this.canvas.width, this.canvas.height] = [this.width * ratio, height * ratio];
    this.canvas.style.height = `${height}px`;
    this.pen.scale(ratio, ratio);
    this.pen.textBaseline = "middle";
    this.box(0, 0, this.width, height, "#fff");
  }

  widthOf(text, font = FONT.plain) {
    this.pen.font = font;
    return this.pen.measureText(text).width;
  }

  text(text, x, y, { colour = COLOUR.quiet, align = "left", font = FONT.plain, most = this.width } = {}) {
    Object.assign(this.pen, { fillStyle: colour, textAlign: align, font });
    this.pen.fillText(text, x, y, most);
  }

  box(x, y, width, height, colour) {
    this.pen.fillStyle = colour;
    this.pen.fillRect(x, y, width, height);
  }

  /** Draws what a generator of D3 makes of these points: filled, or as a line. */
  shape(generator, points, colour, paint = "fill") {
    Object.assign(this.pen, { fillStyle: colour, strokeStyle: colour, lineWidth: 1.2 });
    this.pen.beginPath();
    generator.context(this.pen)(points);
    this.pen[paint]();
  }

  /** A value on a row's scale, with its line. */
  level(text, y) {
    this.text(text, this.left - 6, y, { align: "right" });
    this.box(this.left, y, this.right - this.left, 0.5, COLOUR.line);
  }

  /** A span of time, at least wide enough to be seen. Returns whether it is in the window. */
  bar({ start, end }, y, height, colour, thing) {
    const [left, right] = [Math.max(this.x(start), this.left), Math.min(this.x(end), this.right)];
    if (left <= right) {
      this.box(left, y, Math.max(right - left, 1.5), height, colour);
      this.note(thing, left, y, Math.max(right - left, 1.5), height);
    }
    return left <= right;
  }

  /** Notes where a thing is. A click prefers a mark, which is small, to the bars below it. */
  note(thing, x, y, width, height, isMark = false) {
    if (thing) {
      this.#places.push({ thing, x, y, width, height, isMark });
    }
  }

  /** The thing at a point, or up to 5 pixels from it. Of several bars, the last one is on top. */
  thingAt(left, top) {
    let best = { rank: Infinity };
    for (const { thing, x, y, width, height, isMark } of this.#places) {
      const gap = Math.hypot(Math.max(x - left, left - x - width, 0), Math.max(y - top, top - y - height, 0));
      const rank = 1000 * gap + (isMark ? Math.hypot(x + width / 2 - left, y + height / 2 - top) : 50);
      best = gap <= 5 && rank <= best.rank ? { rank, thing } : best;
    }
    return best.thing;
  }

  outline(thing) {
    const place = this.#places.findLast((each) => each.thing === thing);
    if (place) {
      Object.assign(this.pen, { strokeStyle: COLOUR.ink, lineWidth: 1 });
      this.pen.strokeRect(place.x - 2, place.y - 2, place.width + 4, place.height + 4);
    }
  }

  /** Sets a row's title and its legend, of [sign, colour, meaning], into as many lines as they need. */
  flow(title, legend) {
    let [x, line] = [this.widthOf(title, FONT.title) + 18, 0];
    return legend.map(([sign, colour, meaning]) => {
      const width = 15 + this.widthOf(meaning);
      [x, line] = x + width > this.width ? [0, line + 1] : [x, line];
      const entry = { sign, colour, meaning, x, line };
      x += width + 10;
      return entry;
    });
  }

  /** Draws an entry of a legend. Without a sign, it has a square of its colour. */
  explain({ sign, colour, meaning, x }, y) {
    if (sign) {
      this.text(sign, x + 5, y, { colour, align: "center" });
    } else {
      this.box(x, y - 6, 11, 11, COLOUR.quiet);
      this.box(x + 0.5, y - 5.5, 10, 10, colour);
    }
    this.text(meaning, x + 15, y);
  }
}
