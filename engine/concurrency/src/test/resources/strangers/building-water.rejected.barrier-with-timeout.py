# The barrier has a timeout: if the third atom comes more than ten seconds later, the atoms fail and never bond.
from threading import Barrier, Semaphore
class Water:
    def __init__(self):
        self.h = Semaphore(2)
        self.o = Semaphore(1)
        self.barrier = Barrier(3, timeout=10)
    def hydrogen(self, bond):
        with self.h:
            self.barrier.wait()
            bond()
    def oxygen(self, bond):
        with self.o:
            self.barrier.wait()
            bond()
