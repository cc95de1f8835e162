import asyncio
from collections import deque


class JobQueue:
    def __init__(self):
        self.jobs, self.closed, self.changed = deque(), False, asyncio.Condition()

    async def put(self, job):
        async with self.changed:
            if not self.closed:
                self.jobs.append(job)
                self.changed.notify()
            return not self.closed

    async def take(self):
        async with self.changed:
            await self.changed.wait_for(lambda: self.jobs or self.closed)
            return self.jobs.popleft() if self.jobs else None

    async def close(self):
        async with self.changed:
            self.closed = True
            self.changed.notify_all()
