import asyncio


class Deadline:
    async def call(self, task, millis):
        running = asyncio.create_task(task())
        done, _ = await asyncio.wait({running}, timeout=millis / 1000)
        if done:
            return running.result()
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        return None
