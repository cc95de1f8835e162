# shield() keeps wait_for() from waiting until the task has stopped.
import asyncio


class Deadline:
    async def call(self, task, millis: int):
        running = asyncio.ensure_future(task())
        try:
            return await asyncio.wait_for(asyncio.shield(running), millis / 1000)
        except asyncio.TimeoutError:
            return None
        finally:
            running.cancel()
