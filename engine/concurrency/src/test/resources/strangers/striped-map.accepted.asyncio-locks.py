import asyncio


class StripedMap:
    def __init__(self, stripes):
        self.locks = [asyncio.Lock() for _ in range(stripes)]
        self.maps = [{} for _ in range(stripes)]

    def stripe(self, key):
        index = hash(key) % len(self.maps)
        return self.locks[index], self.maps[index]

    async def get(self, key):
        return self.stripe(key)[1].get(key)

    async def put(self, key, value):
        lock, entries = self.stripe(key)
        async with lock:
            entries[key] = value

    async def get_or_create(self, key, create):
        lock, entries = self.stripe(key)
        async with lock:
            if key not in entries:
                entries[key] = await create(key)
            return entries[key]

    async def remove(self, key):
        lock, entries = self.stripe(key)
        async with lock:
            entries.pop(key, None)

    async def size(self):
        return sum(len(entries) for entries in self.maps)
