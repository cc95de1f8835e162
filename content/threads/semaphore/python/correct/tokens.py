# A queue holds a token for each permit. Don't ship it: every permit takes up memory.
from queue import Empty, SimpleQueue


class Permits:
    def __init__(self, available: int):
        self.tokens = SimpleQueue()
        for _ in range(available):
            self.release()

    def acquire(self) -> None:
        self.tokens.get()

    def try_acquire(self) -> bool:
        try:
            self.tokens.get_nowait()
            return True
        except Empty:
            return False

    def release(self) -> None:
        self.tokens.put("permit")
