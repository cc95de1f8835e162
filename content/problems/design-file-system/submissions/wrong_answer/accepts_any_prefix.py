# Wrong: checks for the parent by string prefix, so it assumes that `/a` exists if `/ab` does.
class FileSystem:
    def __init__(self):
        self.values = {}

    def create_path(self, path: str, value: int) -> bool:
        parent = path[:path.rfind("/")]
        if parent and not any(known.startswith(parent) for known in self.values):
            return False
        if path in self.values:
            return False
        self.values[path] = value
        return True

    def get(self, path: str) -> int:
        return self.values.get(path, -1)
