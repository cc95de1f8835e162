# For asyncio. A background task removes the value. Don't ship it: get could just remove it.
import asyncio


class ExpiringCache:
    def __init__(self, life_millis: int, clock):
        self.life_millis = life_millis
        self.clock = clock
        self.entries = {}

    async def get(self, key):
        entry = self.entries.get(key)
        if entry is None:
            return None
        if self.clock() < entry[1]:
            return entry[0]
        self.cleaner = asyncio.create_task(self._remove(key, entry))
        return None

    async def _remove(self, key, entry):
        if self.entries.get(key) is entry:
            del self.entries[key]

    async def put(self, key, value) -> None:
        self.entries[key] = (value, self.clock() + self.life_millis)
