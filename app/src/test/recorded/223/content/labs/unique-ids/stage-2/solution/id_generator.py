PER_MILLISECOND = 1024
RESERVE = 500 * PER_MILLISECOND  # half a second


class IdGenerator:
    """An ID has 41 bits for the time, 10 for a counter, and 2 for the server."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.server = int(world.me[1:])
        # We may have used every number up to the limit before a crash.
        limits = world.disk.read("limits").split()
        self.limit = int(limits[-1]) if limits else 0
        self.last = self.limit  # time and counter as one number

    def new_id(self, client: str) -> None:
        # While the clock is behind, we count on. A full counter carries over into the time.
        self.last = max(self.last + 1, self.world.now * PER_MILLISECOND)
        if self.last > self.limit:
            self.limit = self.last + RESERVE
            self.world.disk.append("limits", f"{self.limit}\n")
            self.world.disk.sync()
        self.world.reply(client, self.last * 4 + self.server)
