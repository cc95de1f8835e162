TIMEOUT = 2000  # leaves time for a hiccup, and for news to spread


class Membership:
    def __init__(self, world):
        self.world = world
        self.beat = 0  # the number of our own latest heartbeat
        self.beats = dict.fromkeys(world.others, 0)  # the highest that we know of the others
        self.heard = dict.fromkeys(world.others, world.now)  # when it last rose, by our own clock
        world.after(100, "gossip")

    def list_members(self, client):
        alive = [server for server, at in self.heard.items() if self.world.now - at < TIMEOUT]
        self.world.reply(client, [self.world.me, *alive])

    def gossip(self):
        self.beat += 1
        others = self.world.others
        for _ in range(2):
            partner = others[self.world.random(len(others))]
            self.world.send(partner, "merge", self.beats | {self.world.me: self.beat})
        self.world.after(100, "gossip")

    def merge(self, sender, theirs):
        for server, known in self.beats.items():
            if theirs[server] > known:  # anything else is an echo
                self.beats[server] = theirs[server]
                self.heard[server] = self.world.now
