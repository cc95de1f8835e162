class TicketCounter:
    _instances: dict[object, "TicketCounter"] = {}

    @classmethod
    def instance(cls, shop: object) -> "TicketCounter":
        return cls._instances.setdefault(shop, cls())

    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        self.taken = 0
        self.called = 0
