# Forgets a load only if it worked, so a failure stays forever.
import asyncio


class SingleFlight:
    def __init__(self):
        self.loads = {}

    async def get(self, key, load):
        if key not in self.loads:
            self.loads[key] = asyncio.ensure_future(self._load(key, load))
        return await asyncio.shield(self.loads[key])

    async def _load(self, key, load):
        value = await load()
        del self.loads[key]
        return value
