from threading import Lock
class FizzBuzz:
    def __init__(self, first, last):
        self.n, self.last, self.lock = first, last, Lock()
    def _run(self, kind, say):
        while True:
            with self.lock:
                if self.n > self.last:
                    return
                if (self.n % 3 == 0, self.n % 5 == 0) == kind:
                    say(self.n)
                    self.n += 1
    def fizz(self, say): self._run((True, False), lambda n: say())
    def buzz(self, say): self._run((False, True), lambda n: say())
    def fizz_buzz(self, say): self._run((True, True), lambda n: say())
    def number(self, say): self._run((False, False), say)
