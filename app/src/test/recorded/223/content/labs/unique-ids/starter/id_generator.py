class IdGenerator:
    def __init__(self, world):
        """Runs when the server starts, and again after each crash."""
        self.world = world

    def new_id(self, client):
        """Somebody needs an ID. Call self.world.reply(client, id)."""
