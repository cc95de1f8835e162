from abc import ABC, abstractmethod

from mode import Mode
from song import Song


class Jukebox(ABC):
    """Starts in FIRST_COME mode."""

    @abstractmethod
    def add(self, song: Song) -> None:
        """Add a song to those that are waiting."""

    @abstractmethod
    def change(self, mode: Mode) -> None:
        """Change the order of all songs that are still waiting."""

    @abstractmethod
    def play(self) -> Song | None:
        """Remove and return the next song, or None if no song is waiting."""

    @abstractmethod
    def next(self) -> Song | None:
        """Return what play() would return, without removing it."""

    @abstractmethod
    def seconds_until(self, song: Song) -> int:
        """Return the total length of the songs ahead of this one, which is still waiting."""
