"""What raft-mutants.py and tendermint-mutants.py share: break one rule at a time, look who notices."""
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "python"))
from neural_consensus.importers.output import output  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parent.parent
MODULE = ROOT / "contrib/neural-consensus"
TESTS = ROOT / "test/consensus"


def fail(text):
    print(f"{pathlib.Path(sys.argv[0]).name}: {text}", file=sys.stderr)
    sys.exit(2)


def say(text):
    with output() as out:
        print(text, file=out)


def compile_one(source, target, include, protocol, seeds):
    level = "-O2" if seeds > 100 else "-O0"  # a few seeds take less time than the optimiser
    # The core's header is precompiled: most of the time goes into the standard library's.
    flags = ["-std=c++23", level, "-w", f"-I{include}", f"-I{include / 'ns3'}", f"-I{MODULE}",
             f"-I{TESTS.parent}", f"-I{TESTS / protocol}"]
    flags += ["-x", "c++-header"] if source.suffix == ".h" else ["-include", f"{protocol}-core.h"]
    subprocess.run(["g++", *flags, "-c", str(source), "-o", str(target)], check=True)


def units_of(sources, mutated):
    """By name, the files that are compiled together, as in the build. A file with a mutant stays apart."""
    apart = (MODULE / "unity.cmake").read_text()
    units = {}
    for source in sorted(sources):
        protocol = next((name for name in ("raft", "tendermint") if source.name.startswith(name)), "")
        is_apart = source.name in mutated or f"/{source.name}" in apart
        name = source.name if is_apart else f"{source.parents[1].name}-{source.parent.name}-{protocol}.cc"
        units.setdefault(name, []).append(source)
    return units


def build_unchanged(folder, protocol, layers, mutated, seeds):
    """Compiles the core and the torments as they are."""
    include = folder / "include"
    (include / "ns3").mkdir(parents=True)
    for layer in layers:
        for source in (MODULE / "model" / layer).glob("*.*"):
            shutil.copy(source, include / "ns3")
    sources = [s for part in ("cluster", "network", "torment")
               for s in (TESTS / protocol).glob(f"{protocol}-{part}*.cc") if not s.name.endswith("-test.cc")]
    sources += [*(s for layer in layers for s in (MODULE / "model" / layer).glob("*.cc")),
                TESTS / "torment/torment-program.cc", TESTS / f"torment/{protocol}-torment-program.cc"]
    header = include / "ns3" / f"{protocol}-core.h"
    compile_one(header, header.with_suffix(".h.gch"), include, protocol, seeds)
    objects = {}
    for name, parts in units_of(sources, mutated).items():
        unit = folder / name
        unit.write_text("".join(f'#include "{part}"\n' for part in parts))
        objects[name] = unit.with_suffix(".o")
        compile_one(unit, objects[name], include, protocol, seeds)
    return objects, include


def first_failure(folder, objects, include, protocol, mutant, seeds):
    """Returns what the torments say of the first seed that fails, or None."""
    name, old, new = mutant
    text = (include / "ns3" / name).read_text()
    if text.count(old) != 1:
        fail(f"{name}: expected this once: {old!r}")
    source = folder / name
    source.write_text(text.replace(old, new))
    mutated = folder / "mutated.o"
    compile_one(source, mutated, include, protocol, seeds)
    program = folder / "torment"
    linked = [mutated if n == name else o for n, o in objects.items()]
    subprocess.run(["g++", *map(str, linked), "-lz", "-lutf8proc", "-o", str(program)], check=True)
    run = subprocess.run([str(program), f"--seeds={seeds}", "--quiet", "--fail-fast"],
                         capture_output=True, text=True, check=False)
    if run.returncode not in (0, 1):
        return f"it ended with status {run.returncode} {run.stderr.strip()}"
    return next((line for line in run.stdout.splitlines() if "FAILED" in line), None)


def main(doc, protocol, layers, mutants):
    """Does what the documentation of the scripts says; layers are folders of model/, the core's last."""
    seeds = 10000
    names = []
    for argument in sys.argv[1:]:
        if argument in ("-h", "--help"):
            say(doc)
            return 0
        if argument.startswith("--seeds=") and argument[8:].isdigit():
            seeds = int(argument[8:])
        elif argument.startswith("-"):
            fail(f"unknown option {argument!r}, expected --seeds=N")
        else:
            names.append(argument)
    chosen = {n: m for n, m in mutants.items() if not names or any(part in n for part in names)}
    if not chosen:
        fail("no mutant has that in its name")
    survived = 0
    with tempfile.TemporaryDirectory() as temporary:
        folder = pathlib.Path(temporary)
        mutated = {file for file, _, _ in chosen.values()}
        objects, include = build_unchanged(folder, protocol, layers, mutated, seeds)
        for name, mutant in chosen.items():
            failure = first_failure(folder, objects, include, protocol, mutant, seeds)
            survived += failure is None
            say(f"{name}\n    {failure or f'SURVIVED {seeds} seeds'}")
    say(f"{len(chosen) - survived} found, {survived} survived")
    return 1 if survived else 0
