# Starts at 1 again after a crash.
from solution import IdGenerator as Solution


class IdGenerator(Solution):
    def new_id(self, client):
        self.count += 1
        self.world.reply(client, f"{self.world.me}-{self.count}")
