# For asyncio. A semaphore limits the tasks. Don't ship it: it keeps them all and hides errors.
import asyncio


class WorkerPool:
    def __init__(self, workers: int):
        self.places = asyncio.Semaphore(workers)
        self.tasks = []

    async def submit(self, task) -> None:
        self.tasks.append(asyncio.create_task(self._run(task)))

    async def _run(self, task):
        async with self.places:
            await task()

    async def close(self) -> None:
        await asyncio.gather(*self.tasks, return_exceptions=True)
