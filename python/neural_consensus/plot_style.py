"""What all pictures share: fonts, sizes, and colours that stay apart for colour-blind readers."""

import os
import textwrap

import matplotlib

matplotlib.use("Agg")
import matplotlib.pyplot as plt  # noqa: E402  (after the backend is chosen)
from matplotlib import font_manager  # noqa: E402

from neural_consensus import messages  # noqa: E402

# Okabe & Ito (2008), and a grey.
COLOURS = ["#000000", "#e69f00", "#56b4e9", "#009e73", "#0072b2", "#d55e00", "#cc79a7", "#999999"]

# Healthy is pale, since it is the background of everything.
CLASS_COLOURS = {
    "healthy": "#e8eef2",
    "pre-failure": "#e69f00",
    "crashed": "#222222",
    "byzantine": "#cc79a7",
    "partitioned": "#0072b2",
    "slow": "#56b4e9",
}
CLASSES = list(CLASS_COLOURS)
# What else the timeline of a run shows. Reports use the same colours.
RUN_COLOURS = {"leader": "#009e73", "candidate": "#f0e442", "suspicion": "#d55e00"}

AUTHOR = "neural-consensus"
METADATA = {"png": {"Software": AUTHOR}, "pdf": {"Creator": AUTHOR, "CreationDate": None},
            "svg": {"Creator": AUTHOR, "Date": None}}

plt.rcParams.update(
    {
        "figure.dpi": 130,
        "font.size": 9,
        "axes.spines.top": False,
        "axes.spines.right": False,
        "axes.titlesize": 10,
        "legend.frameon": False,
        "pdf.fonttype": 42,  # TrueType, since publishers refuse Type 3
        "svg.hashsalt": AUTHOR,  # or the ids of its elements are random
    }
)


def drawable(text: str) -> str:
    """Letters that the font lacks come from another installed one. If none has them, they are written as
    their codes, since empty boxes would make all such names look alike."""
    def has(path: str, letter: str) -> bool:
        return os.path.exists(path) and font_manager.get_font(path).get_char_index(ord(letter)) != 0

    usual = font_manager.findfont("DejaVu Sans")
    others = [font for font in font_manager.fontManager.ttflist if "Last Resort" not in font.name]
    for letter in sorted({letter for letter in text if not letter.isascii() and not has(usual, letter)}):
        if families := sorted(font.name for font in others if has(font.fname, letter)):
            plt.rcParams["font.family"] = list(dict.fromkeys([*plt.rcParams["font.family"], families[0]]))
        else:
            messages.note("no installed font has the letter {}, so pictures show its code", letter)
            text = text.replace(letter, f"\\u{ord(letter):04x}")
    return text


def plain(name: object) -> str:
    """A name that a user gave, as it is: matplotlib reads $...$ as mathematics, and leaves entries that begin
    with _ out of legends, so a blank without width comes first."""
    text = drawable(str(name)).replace("$", r"\$")
    return f"\u200b{text}" if text.startswith("_") else text


def save(figure, path, note="", also="png"):
    """Writes a picture that says who drew it, and has nothing that changes from one run to the next. It appears
    whole or not at all. A note stands below all else. Beside the PNG file, it writes one in the format `also`."""
    if note:
        drawn = figure.get_tightbbox(figure.canvas.get_renderer())
        lines = textwrap.fill(plain(note), int(17 * drawn.width), break_on_hyphens=False)
        figure.text(drawn.x0 / figure.get_figwidth(), (drawn.y0 - 0.08) / figure.get_figheight(), lines,
                    va="top", fontsize=7.5, color="#555555")
    for form in dict.fromkeys(["png", also]):
        file = path if form == "png" else f"{os.path.splitext(path)[0]}.{form}"
        part = f"{file}.part"
        try:
            figure.savefig(part, format=form, bbox_inches="tight", metadata=METADATA[form])
            os.replace(part, file)
        finally:
            if os.path.exists(part):
                os.remove(part)
    plt.close(figure)
