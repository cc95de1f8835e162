from acts import Acts, create, returned, says
from jukebox import Jukebox
from mode import Mode
from song import Song


def title(method, song):
    return "nothing" if song is None else returned(method, song, Song).name


class Play(Acts):
    def __init__(self, setup):
        self.jukebox = create("BarJukebox", Jukebox)
        self.songs = {}

    @says(r"Song (\w+) lasts (\d+) seconds and has (\d+) votes?")
    def add(self, name, seconds, votes):
        self.songs[name] = Song(name, int(seconds), int(votes))
        self.jukebox.add(self.songs[name])

    @says(r"The mode is now (.+)")
    def change(self, mode):
        self.jukebox.change(Mode[mode.upper().replace(" ", "_")])

    @says(r"The jukebox plays (?P<outcome>\w+)")
    def play(self):
        return title("play", self.jukebox.play())

    @says(r"The next song is (?P<outcome>\w+)")
    def look(self):
        return title("next", self.jukebox.next())

    @says(r"Song (\w+) starts in (?P<outcome>\d+) seconds")
    def until(self, name):
        return "%d" % returned("seconds_until", self.jukebox.seconds_until(self.songs[name]), int)
