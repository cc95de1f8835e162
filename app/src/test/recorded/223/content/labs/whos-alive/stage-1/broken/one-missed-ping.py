# Takes one missing heartbeat for a death.
from solution import Membership as Solution


class Membership(Solution):
    def list_members(self, client):
        alive = [server for server, at in self.heard.items() if self.world.now - at < 300]
        self.world.reply(client, [self.world.me, *alive])
