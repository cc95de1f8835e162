# Wrong: finds the parent by removing every occurrence of the path's last segment, not just the
# final one.
class FileSystem:
    def __init__(self):
        self.values = {}

    def create_path(self, path: str, value: int) -> bool:
        parent = path.replace(path[path.rfind("/"):], "")
        if parent and parent not in self.values:
            return False
        if path in self.values:
            return False
        self.values[path] = value
        return True

    def get(self, path: str) -> int:
        return self.values.get(path, -1)
