class FileSystem:
    """Searches a list for the path and each of its ancestors."""

    def __init__(self):
        self._paths: list[str] = []
        self._values: list[int] = []

    def create_path(self, path: str, value: int) -> bool:
        for i in range(1, len(path)):
            if path[i] == "/" and path[:i] not in self._paths:
                return False
        if path in self._paths:
            return False
        self._paths.append(path)
        self._values.append(value)
        return True

    def get(self, path: str) -> int:
        return self._values[self._paths.index(path)] if path in self._paths else -1
