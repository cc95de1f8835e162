import asyncio


class Deadline:
    async def call(self, task, millis):
        if not hasattr(asyncio, "timeout"):  # before Python 3.11
            try:
                return await asyncio.wait_for(task(), millis / 1000)
            except asyncio.exceptions.TimeoutError:
                return None
        try:
            async with asyncio.timeout(millis / 1000):
                return await task()
        except TimeoutError:
            return None
