class FirstUnique:
    def __init__(self, nums: list[int]):
        self._values = nums.copy()

    def show_first_unique(self) -> int:
        for value in self._values:
            if self._values.count(value) == 1:
                return value
        return -1

    def add(self, value: int) -> None:
        self._values.append(value)
