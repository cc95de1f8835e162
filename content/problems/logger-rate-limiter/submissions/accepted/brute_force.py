class Logger:
    def __init__(self):
        self._printed: list[tuple[int, str]] = []

    def should_print_message(self, timestamp: int, message: str) -> bool:
        for time, text in self._printed:
            if text == message and timestamp - time < 10:
                return False
        self._printed.append((timestamp, message))
        return True
