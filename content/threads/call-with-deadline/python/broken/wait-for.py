# wait_for() waits until the task has stopped, so a task that goes on holds up the caller.
import asyncio


class Deadline:
    async def call(self, task, millis: int):
        try:
            return await asyncio.wait_for(task(), millis / 1000)
        except asyncio.TimeoutError:
            return None
