import asyncio


class BoundedQueue:
    def __init__(self, capacity):
        self.items = asyncio.Queue(capacity)

    async def put(self, item):
        await self.items.put(item)

    async def take(self):
        return await self.items.get()
