# Puts the left fork back if the right one is taken. Don't ship it: it burns CPU while it waits.
from threading import Lock


class DiningTable:
    def __init__(self, seats):
        self.forks = [Lock() for _ in range(seats)]

    def dine(self, philosopher, eat):
        left = self.forks[philosopher]
        right = self.forks[(philosopher + 1) % len(self.forks)]
        while True:
            with left:
                if right.acquire(blocking=False):
                    try:
                        eat()
                        return
                    finally:
                        right.release()
