import asyncio


class PingPong:
    def __init__(self, rounds):
        self.rounds = rounds
        self.pings, self.pongs = asyncio.Semaphore(1), asyncio.Semaphore(0)

    async def ping(self, say):
        for _ in range(self.rounds):
            await self.pings.acquire()
            await say()
            self.pongs.release()

    async def pong(self, say):
        for _ in range(self.rounds):
            await self.pongs.acquire()
            await say()
            self.pings.release()
