# A thread per task, and a semaphore. Don't ship it: a long backlog runs out of threads.
from threading import Semaphore, Thread


class WorkerPool:
    def __init__(self, workers: int):
        self.places = Semaphore(workers)
        self.threads = []

    def submit(self, task) -> None:
        thread = Thread(target=self._run, args=(task,))
        thread.start()
        self.threads.append(thread)

    def _run(self, task):
        with self.places:
            task()

    def close(self) -> None:
        for thread in self.threads:
            thread.join()
