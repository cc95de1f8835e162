# Saves the last ID of a block as the limit, and starts at that limit after a crash.
BLOCK = 10 * 10


class IdGenerator:
    def __init__(self, world):
        self.world = world
        limits = world.disk.read("limits").split()
        self.next = int(limits[-1]) if limits else 0
        self.limit = -1

    def new_id(self, client):
        if self.next > self.limit:
            self.limit = self.next + BLOCK - 1
            self.world.disk.append("limits", f"{self.limit}\n")
            self.world.disk.sync()
        self.world.reply(client, f"{self.world.me}-{self.next}")
        self.next += 1
