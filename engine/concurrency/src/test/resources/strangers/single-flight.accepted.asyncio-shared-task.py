import asyncio


class SingleFlight:
    def __init__(self):
        self.loading = {}

    async def get(self, key, load):
        async def once():
            try:
                return await load()
            finally:
                del self.loading[key]

        if key not in self.loading:
            self.loading[key] = asyncio.create_task(once())
        return await asyncio.shield(self.loading[key])
