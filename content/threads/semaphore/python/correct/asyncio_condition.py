# For asyncio. Only waiting needs the condition.
import asyncio


class Permits:
    def __init__(self, available: int):
        self.available = available
        self.changed = asyncio.Condition()

    async def acquire(self) -> None:
        async with self.changed:
            while self.available == 0:
                await self.changed.wait()
            self.available -= 1

    def try_acquire(self) -> bool:
        if self.available == 0:
            return False
        self.available -= 1
        return True

    async def release(self) -> None:
        async with self.changed:
            self.available += 1
            self.changed.notify_all()  # the first waiter may be canceled before it runs
