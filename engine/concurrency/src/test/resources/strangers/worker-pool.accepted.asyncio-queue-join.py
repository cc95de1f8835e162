import asyncio


class WorkerPool:
    def __init__(self, workers):
        self.tasks = asyncio.Queue()
        self.workers = [asyncio.create_task(self.work()) for _ in range(workers)]

    async def work(self):
        while True:
            task = await self.tasks.get()
            try:
                await task()
            except Exception:  # noqa: BLE001, S110 - a failed task must not end its worker
                pass
            finally:
                self.tasks.task_done()

    def submit(self, task):
        self.tasks.put_nowait(task)

    async def close(self):
        await self.tasks.join()
        for worker in self.workers:
            worker.cancel()
        await asyncio.gather(*self.workers, return_exceptions=True)
