"""What a model said of the windows of many runs, beside what is true."""

import h5py


class Scored:
    """The columns of a file of evaluate-detector --scores, ordered by run, observer, target and time."""

    def __init__(self, path):
        with h5py.File(path) as file:
            for name, column in file["rows"].items():
                setattr(self, name, column[()])
            self.runs = names_of(file, "run")


def names_of(file, name):
    """The names in a column, by their code: those of its enumeration, or a list where they are too many."""
    codes = h5py.check_enum_dtype(file[f"rows/{name}"].dtype)
    return sorted(codes, key=codes.get) if codes else [text.decode() for text in file[f"names/{name}"]]
