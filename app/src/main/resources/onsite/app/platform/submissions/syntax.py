"""Prints the first syntax error of each file, and never runs one. Reads names and sources, each ended by a zero byte."""

import sys
import warnings

warnings.simplefilter("ignore")
parts = sys.stdin.read().split("\0")
for name, source in zip(parts[::2], parts[1::2]):
    try:
        compile(source, "<draft>", "exec")
    except SyntaxError as error:
        print(name, error.lineno or 0, error.offset or 0, error.msg, sep="\t")
