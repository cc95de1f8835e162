import asyncio


class SharedLock:
    def __init__(self):
        self.readers, self.writing, self.changed = 0, False, asyncio.Condition()

    async def lock_read(self):
        async with self.changed:
            await self.changed.wait_for(lambda: not self.writing)
            self.readers += 1

    async def unlock_read(self):
        async with self.changed:
            self.readers -= 1
            self.changed.notify_all()

    async def lock_write(self):
        async with self.changed:
            await self.changed.wait_for(lambda: not self.writing and not self.readers)
            self.writing = True

    async def unlock_write(self):
        async with self.changed:
            self.writing = False
            self.changed.notify_all()
