from threading import Lock
class Foo:
    def __init__(self):
        self.one = Lock(); self.two = Lock()
        self.one.acquire(); self.two.acquire()
    def first(self, printFirst: 'Callable[[], None]') -> None:
        printFirst()
        self.one.release()
    def second(self, printSecond: Callable[[], None]) -> None:
        with self.one:
            printSecond()
            self.two.release()
    def third(self, printThird: 'Callable[[], None]') -> None:
        with self.two:
            printThird()
