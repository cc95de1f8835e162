class Average:
    def add(self, millis: int) -> None:
        """Adds a response time."""

    def get(self) -> float:
        """Returns the average of all response times, or 0 if there are none."""
        return 0
