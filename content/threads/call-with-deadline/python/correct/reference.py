import asyncio


class Deadline:
    async def call(self, task, millis: int):
        running = asyncio.create_task(task())
        try:
            await asyncio.wait([running], timeout=millis / 1000)
            return running.result() if running.done() else None
        finally:
            running.cancel()  # also if the caller is canceled
