# SPDX-License-Identifier: MIT
"""For each tool that takes long to load, a module of its name with its parser().

command.py answers --help from these, so they import no library but Python's own."""
