# Wrong: lists names in creation order instead of alphabetically.
class Entry:
    def __init__(self) -> None:
        self.children: dict[str, Entry] = {}
        self.chunks: list[str] = []


class FileSystem:
    def __init__(self) -> None:
        self._root = Entry()

    def ls(self, path: str) -> list[str]:
        entry = self._walk(path)
        if entry.chunks:
            return [path.split("/")[-1]]
        return list(entry.children)

    def mkdir(self, path: str) -> None:
        self._walk(path)

    def add_content_to_file(self, file_path: str, content: str) -> None:
        self._walk(file_path).chunks.append(content)

    def read_content_from_file(self, file_path: str) -> str:
        return "".join(self._walk(file_path).chunks)

    def _walk(self, path: str) -> Entry:
        entry = self._root
        for name in filter(None, path.split("/")):
            if name not in entry.children:
                entry.children[name] = Entry()
            entry = entry.children[name]
        return entry
