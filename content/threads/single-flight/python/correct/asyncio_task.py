# For asyncio. Several tasks can await the same one.
import asyncio


class SingleFlight:
    def __init__(self):
        self.loads = {}

    async def get(self, key, load):
        if key not in self.loads:
            self.loads[key] = asyncio.ensure_future(self._load(key, load))
        return await asyncio.shield(self.loads[key])  # canceling one caller doesn't cancel the load

    async def _load(self, key, load):
        try:
            return await load()
        finally:
            del self.loads[key]
