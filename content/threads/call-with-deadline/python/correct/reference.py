import asyncio


class Deadline:
    async def call(self, task, millis: int):
        running = asyncio.create_task(task())
        await asyncio.wait([running], timeout=millis / 1000)
        if running.done():
            return running.result()
        running.cancel()
        return None
