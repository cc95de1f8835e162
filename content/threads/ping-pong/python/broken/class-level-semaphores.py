# The semaphores belong to the class, so two games take each other's turns.
from threading import Semaphore


class PingPong:
    ping_turn = Semaphore(1)
    pong_turn = Semaphore(0)

    def __init__(self, rounds):
        self.rounds = rounds

    def ping(self, say):
        for _ in range(self.rounds):
            self.ping_turn.acquire()
            say()
            self.pong_turn.release()

    def pong(self, say):
        for _ in range(self.rounds):
            self.pong_turn.acquire()
            say()
            self.ping_turn.release()
