class TicketCounter:
    _instance: "TicketCounter | None" = None

    @classmethod
    def instance(cls) -> "TicketCounter":
        if cls._instance is None:
            cls._instance = cls()
        return cls._instance

    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        self.taken = 0
        self.called = 0
