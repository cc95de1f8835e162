from dataclasses import dataclass


@dataclass(frozen=True)
class Song:
    name: str
    seconds: int
    votes: int
