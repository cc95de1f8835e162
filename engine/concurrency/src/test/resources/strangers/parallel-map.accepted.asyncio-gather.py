import asyncio


class ParallelMap:
    async def apply(self, items, work):
        return await asyncio.gather(*(work(item) for item in items))
