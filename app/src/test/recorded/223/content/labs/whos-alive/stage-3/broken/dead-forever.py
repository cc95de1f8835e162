# Ignores all news of a server that it has given up on.
from solution import TIMEOUT, Membership as Solution


class Membership(Solution):
    def merge(self, sender, theirs):
        dead = {server: 0 for server, at in self.heard.items() if self.world.now - at >= TIMEOUT}
        super().merge(sender, theirs | dead)
