class Membership:
    def __init__(self, world):
        self.world = world

    def list_members(self, client):
        """Somebody asks which servers are up. Call self.world.reply(client, names) with a list."""
