from collections.abc import Callable

from mode import Mode
from song import Song

# The lowest key plays first. Sorting is stable, so ties go to the song that was added first.
SORT_KEYS: dict[Mode, Callable[[Song], int]] = {
    Mode.FIRST_COME: lambda song: 0,
    Mode.POPULAR: lambda song: song.votes,
}
