"""How we compare names. People come from everywhere, so nothing here assumes ASCII."""

import re

WORD = re.compile(r"\w+")


def key(name: str) -> str:
    """The same for all spellings of a name. Unlike lower, casefold knows that ß is ss."""
    return name.casefold()


def words(name: str) -> list[str]:
    """Anne-Marie O'Neil has four."""
    return [key(word) for word in WORD.findall(name)]
