# Wrong: restarts a message's timer even when it suppresses the message.
class Logger:
    def __init__(self) -> None:
        self.last = {}

    def should_print_message(self, timestamp: int, message: str) -> bool:
        previous = self.last.get(message, -10)
        self.last[message] = timestamp
        return timestamp - previous >= 10
