TIMEOUT = 2000  # well above a hiccup, and well below the four seconds


class Membership:
    def __init__(self, world):
        self.world = world
        self.heard = dict.fromkeys(world.others, world.now)  # when, by our own clock
        self.beat()

    def list_members(self, client):
        alive = [server for server, at in self.heard.items() if self.world.now - at < TIMEOUT]
        self.world.reply(client, [self.world.me, *alive])

    def beat(self):
        for other in self.world.others:
            self.world.send(other, "heartbeat")
        self.world.after(200, "beat")

    def heartbeat(self, sender):
        self.heard[sender] = self.world.now
