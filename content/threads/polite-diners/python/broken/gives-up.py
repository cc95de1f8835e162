# Gives up after 100 tries, so a diner leaves hungry if the other one eats for long.
from threading import Lock


class SharedSpoon:
    def __init__(self):
        self.spoon = Lock()

    def eat(self, diner, meal):
        for _ in range(100):
            if self.spoon.acquire(timeout=0.01):
                try:
                    meal()
                finally:
                    self.spoon.release()
                return
