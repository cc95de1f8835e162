from dataclasses import dataclass

from item import Kind


@dataclass(frozen=True)
class Terms:
    """On what terms we lend a kind of item."""

    limit: int


TERMS = {
    Kind.BOOK: Terms(limit=2),
    Kind.FILM: Terms(limit=1),
}
