# Takes both forks at once, or waits. Don't ship it: two neighbors can starve a philosopher.
from threading import Condition


class DiningTable:
    def __init__(self, seats):
        self.taken = [False] * seats
        self.changed = Condition()

    def dine(self, philosopher, eat):
        left, right = philosopher, (philosopher + 1) % len(self.taken)
        with self.changed:
            while self.taken[left] or self.taken[right]:
                self.changed.wait()
            self.taken[left] = self.taken[right] = True
        eat()
        with self.changed:
            self.taken[left] = self.taken[right] = False
            self.changed.notify_all()
