from threading import Condition


class Barrier:
    def __init__(self, parties: int):
        self.parties = parties
        self.arrived = 0
        self.round = 0
        self.changed = Condition()

    def wait(self) -> None:
        with self.changed:
            mine = self.round
            self.arrived += 1
            if self.arrived == self.parties:
                self.arrived = 0
                self.round += 1
                self.changed.notify_all()
            while self.round == mine:
                self.changed.wait(0.01)
