class SnapshotArray:
    def __init__(self, length: int):
        self._values = [0] * length
        self._snapshots: list[list[int]] = []

    def set(self, index: int, val: int) -> None:
        self._values[index] = val

    def snap(self) -> int:
        self._snapshots.append(self._values.copy())
        return len(self._snapshots) - 1

    def get(self, index: int, snap_id: int) -> int:
        return self._snapshots[snap_id][index]
