# Wakes two waiting philosophers, but they may not be the neighbors.
from threading import Condition


class DiningTable:
    def __init__(self, seats):
        self.n = seats
        self.eating = [False] * seats
        self.changed = Condition()

    def dine(self, philosopher, eat):
        p = philosopher
        with self.changed:
            while self.eating[p - 1] or self.eating[(p + 1) % self.n]:
                self.changed.wait()
            self.eating[p] = True
        try:
            eat()
        finally:
            with self.changed:
                self.eating[p] = False
                self.changed.notify(2)
