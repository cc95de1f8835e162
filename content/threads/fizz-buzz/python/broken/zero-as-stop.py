# Mistakes the number 0 for the end, because both 0 and None are false.
from threading import Condition


class FizzBuzz:
    def __init__(self, first, last):
        self.n, self.last = first, last
        self.changed = Condition()

    def _next(self, kind):
        with self.changed:
            while self.n <= self.last and (self.n % 3 == 0, self.n % 5 == 0) != kind:
                self.changed.wait()
            return self.n if self.n <= self.last else None

    def _run(self, kind, say):
        while n := self._next(kind):
            say(n)
            with self.changed:
                self.n += 1
                self.changed.notify_all()

    def fizz(self, say):
        self._run((True, False), lambda n: say())

    def buzz(self, say):
        self._run((False, True), lambda n: say())

    def fizz_buzz(self, say):
        self._run((True, True), lambda n: say())

    def number(self, say):
        self._run((False, False), say)
