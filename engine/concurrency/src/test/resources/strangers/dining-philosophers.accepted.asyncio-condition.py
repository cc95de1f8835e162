import asyncio


class DiningTable:
    def __init__(self, seats):
        self.seats, self.eating, self.changed = seats, set(), asyncio.Condition()

    async def dine(self, philosopher, eat):
        neighbors = {(philosopher - 1) % self.seats, (philosopher + 1) % self.seats}
        async with self.changed:
            await self.changed.wait_for(lambda: not neighbors & self.eating)
            self.eating.add(philosopher)
        await eat()
        async with self.changed:
            self.eating.remove(philosopher)
            self.changed.notify_all()
