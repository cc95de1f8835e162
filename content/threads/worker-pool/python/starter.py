# Threads use this class. With asyncio, write "async def close", and "await task()".
class WorkerPool:
    """Write it yourself, without a ThreadPoolExecutor."""

    def __init__(self, workers: int):
        """workers is how many tasks can run at the same time. It's at least 1."""

    def submit(self, task) -> None:
        """Runs task() in a worker as soon as one is free. Doesn't wait for it.

        There's room for any number of tasks.
        """

    def close(self) -> None:
        """Waits until every task has run. Nobody submits tasks after that."""
