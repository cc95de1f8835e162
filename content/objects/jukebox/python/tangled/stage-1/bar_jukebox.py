from jukebox import Jukebox
from mode import Mode
from song import Song


class BarJukebox(Jukebox):
    def __init__(self) -> None:
        self.songs: list[Song] = []
        self.mode = Mode.FIRST_COME

    def add(self, song: Song) -> None:
        self.songs.append(song)

    def change(self, mode: Mode) -> None:
        self.mode = mode

    def play(self) -> Song | None:
        if not self.songs:
            return None
        best = self.songs[0]
        if self.mode == Mode.POPULAR:
            for song in self.songs:
                if song.votes > best.votes:
                    best = song
        self.songs.remove(best)
        return best

    def next(self) -> Song | None:
        if not self.songs:
            return None
        first = self.songs[0]
        if self.mode == Mode.POPULAR:
            for song in self.songs:
                if song.votes > first.votes:
                    first = song
        return first

    def seconds_until(self, song: Song) -> int:
        seconds = 0
        position = self.songs.index(song)
        for i, other in enumerate(self.songs):
            if self.mode == Mode.FIRST_COME and i < position:
                seconds += other.seconds
            if self.mode == Mode.POPULAR:
                if other.votes > song.votes:
                    seconds += other.seconds
                elif other.votes == song.votes and i < position:
                    seconds += other.seconds
        return seconds
