import asyncio


class Barrier:
    def __init__(self, parties):
        self.parties, self.waiting, self.round = parties, 0, asyncio.Event()

    async def wait(self):
        round = self.round
        self.waiting += 1
        if self.waiting == self.parties:
            self.waiting, self.round = 0, asyncio.Event()
            round.set()
        await round.wait()
