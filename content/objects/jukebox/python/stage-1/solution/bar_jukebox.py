from jukebox import Jukebox
from mode import Mode
from orders import SORT_KEYS
from song import Song


class BarJukebox(Jukebox):
    def __init__(self) -> None:
        self._added: list[Song] = []
        self._sort_key = SORT_KEYS[Mode.FIRST_COME]

    def add(self, song: Song) -> None:
        self._added.append(song)

    def change(self, mode: Mode) -> None:
        self._sort_key = SORT_KEYS[mode]

    def play(self) -> Song | None:
        song = self.next()
        if song is not None:
            self._added.remove(song)
        return song

    def next(self) -> Song | None:
        queue = self._queue()
        return queue[0] if queue else None

    def seconds_until(self, song: Song) -> int:
        queue = self._queue()
        return sum(ahead.seconds for ahead in queue[: queue.index(song)])

    def _queue(self) -> list[Song]:
        return sorted(self._added, key=self._sort_key)
