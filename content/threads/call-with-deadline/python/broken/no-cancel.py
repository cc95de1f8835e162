# Returns in time, but lets the task go on.
import asyncio


class Deadline:
    async def call(self, task, millis: int):
        running = asyncio.create_task(task())
        await asyncio.wait([running], timeout=millis / 1000)
        return running.result() if running.done() else None
