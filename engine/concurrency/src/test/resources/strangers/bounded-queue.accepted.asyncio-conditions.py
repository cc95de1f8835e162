import asyncio
from collections import deque
class BoundedQueue:
    def __init__(self, capacity):
        self.q = deque(maxlen=capacity)
        lock = asyncio.Lock()
        self.room = asyncio.Condition(lock)
        self.data = asyncio.Condition(lock)
    async def put(self, item):
        async with self.room:
            await self.room.wait_for(lambda: len(self.q) < self.q.maxlen)
            self.q.append(item)
            self.data.notify()
    async def take(self):
        async with self.data:
            await self.data.wait_for(lambda: self.q)
            self.room.notify()
            return self.q.popleft()
