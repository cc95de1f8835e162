# The task or a timer ends the wait, whichever comes first.
import asyncio


class Deadline:
    async def call(self, task, millis: int):
        over = asyncio.Event()
        running = asyncio.ensure_future(task())
        running.add_done_callback(lambda _: over.set())
        timer = asyncio.get_running_loop().call_later(millis / 1000, over.set)
        try:
            await over.wait()
            return running.result() if running.done() else None
        finally:
            timer.cancel()
            running.cancel()
