class FileSystem:
    """Stores full paths and searches all of them for each listing."""

    def __init__(self):
        self._paths: set[str] = set()
        self._files: dict[str, str] = {}

    def ls(self, path: str) -> list[str]:
        if path in self._files:
            return [path.split("/")[-1]]
        prefix = path if path == "/" else path + "/"
        below = [other.removeprefix(prefix) for other in self._paths if other.startswith(prefix)]
        return sorted({rest.split("/")[0] for rest in below})

    def mkdir(self, path: str) -> None:
        self._paths.add(path)

    def add_content_to_file(self, file_path: str, content: str) -> None:
        self._paths.add(file_path)
        self._files[file_path] = self._files.get(file_path, "") + content

    def read_content_from_file(self, file_path: str) -> str:
        return self._files[file_path]
