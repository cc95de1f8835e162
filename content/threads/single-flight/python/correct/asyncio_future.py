# For asyncio. The first task loads for all. Don't ship it: canceling it leaves the others stuck.
import asyncio


class SingleFlight:
    def __init__(self):
        self.loads = {}

    async def get(self, key, load):
        if key in self.loads:
            return await self.loads[key]
        future = self.loads[key] = asyncio.get_running_loop().create_future()
        try:
            future.set_result(await load())
        except Exception as error:
            future.set_exception(error)
        finally:
            del self.loads[key]
        return await future
