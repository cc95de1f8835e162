# Takes any mention of the latest heartbeat for a sign of life, so echoes keep the dead alive.
from solution import Membership as Solution


class Membership(Solution):
    def merge(self, sender, theirs):
        for server, known in self.beats.items():
            if theirs[server] >= known:
                self.beats[server] = theirs[server]
                self.heard[server] = self.world.now
