# SPDX-License-Identifier: MIT
"""The tools of neural-consensus that are written in Python. command.py lists them."""

__version__ = "0.2.0"
