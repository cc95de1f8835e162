class IdGenerator:
    def __init__(self, world: World) -> None:
        self.world = world
        # One character for each start, so no two lives of this server have the same number.
        world.disk.append("starts", "+")
        world.disk.sync()
        self.starts = len(world.disk.read("starts"))
        self.count = 0

    def new_id(self, client: str) -> None:
        self.count += 1
        self.world.reply(client, f"{self.world.me}-{self.starts}-{self.count}")
