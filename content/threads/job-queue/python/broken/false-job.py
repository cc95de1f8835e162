# Treats a job that counts as false, such as 0, as if the queue were closed and empty.
from collections import deque
from threading import Condition


class JobQueue:
    def __init__(self):
        self.jobs = deque()
        self.closed = False
        self.changed = Condition()

    def put(self, job) -> bool:
        with self.changed:
            if self.closed:
                return False
            self.jobs.append(job)
            self.changed.notify()
            return True

    def take(self):
        with self.changed:
            while not self.jobs and not self.closed:
                self.changed.wait()
            return self.jobs and self.jobs.popleft() or None

    def close(self) -> None:
        with self.changed:
            self.closed = True
            self.changed.notify_all()
