# Keeps the result in an attribute, so a caller may get another one's.
import asyncio


class Deadline:
    def __init__(self):
        self.result = None

    async def call(self, task, millis: int):
        async def run():
            self.result = await task()

        self.result = None
        running = asyncio.create_task(run())
        try:
            await asyncio.wait([running], timeout=millis / 1000)
            return self.result
        finally:
            running.cancel()
