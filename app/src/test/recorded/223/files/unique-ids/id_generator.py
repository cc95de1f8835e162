class IdGenerator:
    def __init__(self, world):
        self.world = world

    def new_id(self, client):
        self.world.reply(client, "always the same")
