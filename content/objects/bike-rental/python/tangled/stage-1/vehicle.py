class Vehicle:
    def __init__(self) -> None:
        self.name = ""
        self.hourly_rate = 0
        self.min_hours = 1
        self.equipment: list[str] = []
