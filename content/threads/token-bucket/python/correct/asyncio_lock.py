# For asyncio. An await between check and change needs a lock. Don't ship it: _log is a stub.
import asyncio


class TokenBucket:
    def __init__(self, capacity: int, refill_millis: int, clock):
        self.capacity = capacity
        self.refill_millis = refill_millis
        self.clock = clock
        self.taken = 0
        self.lock = asyncio.Lock()

    async def try_take(self) -> bool:
        async with self.lock:
            refills = self.clock() // self.refill_millis
            taken = max(self.taken, refills)
            if taken == refills + self.capacity:
                return False
            await self._log(taken)
            self.taken = taken + 1
            return True

    async def _log(self, taken):
        await asyncio.sleep(0)
