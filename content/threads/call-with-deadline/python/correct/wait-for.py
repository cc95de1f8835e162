# wait_for() cancels a late task.
import asyncio


class Deadline:
    async def call(self, task, millis: int):
        try:
            return await asyncio.wait_for(task(), millis / 1000)
        except asyncio.TimeoutError:
            return None
