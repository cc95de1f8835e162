# The barrier breaks if the third atom comes more than ten seconds late.
from threading import Barrier, Semaphore


class Water:
    def __init__(self):
        self.hydrogen_places = Semaphore(2)
        self.oxygen_places = Semaphore(1)
        self.complete = Barrier(3, timeout=10)

    def hydrogen(self, bond) -> None:
        with self.hydrogen_places:
            self.complete.wait()
            bond()

    def oxygen(self, bond) -> None:
        with self.oxygen_places:
            self.complete.wait()
            bond()
