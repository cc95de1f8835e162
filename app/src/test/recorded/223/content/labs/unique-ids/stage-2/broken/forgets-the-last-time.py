# Handles a clock that jumps back, but only in memory, so not together with a crash.
from solution import IdGenerator as Solution


class IdGenerator(Solution):
    def new_id(self, client):
        self.last = max(self.last + 1, self.world.now * 1024)
        self.world.reply(client, self.last * 4 + self.server)
