from collections import Counter, defaultdict

REMOVED = ""


class Settings:
    def __init__(self) -> None:
        self.log: list[tuple[str, str]] = []  # every permanent write
        self.session = "MAIN"
        self.began: dict[str, int] = {}  # the log's length at the outermost begin
        self.layers: dict[str, list[dict[str, str]]] = defaultdict(list)  # uncommitted writes

    def assign(self, key: str, value: str) -> str:
        old = self.lookup(key)
        self._write({key: value})
        return old

    def lookup(self, key: str) -> str:
        return self._view(self._open()).get(key, "")

    def unset(self, key: str) -> bool:
        if not self.lookup(key):
            return False
        self._write({key: REMOVED})
        return True

    def count_with(self, value: str) -> int:
        return list(self._view(self._open()).values()).count(value)

    def common_values(self, limit: int) -> list[str]:
        counts = Counter(self._view(self._open()).values())
        common = sorted(counts, key=lambda value: (-counts[value], value))
        return [f"{value}:{counts[value]}" for value in common[:limit]]

    def replace_value(self, value: str, replacement: str) -> int:
        keys = [key for key, old in self._view(self._open()).items() if old == value]
        self._write(dict.fromkeys(keys, replacement))
        return len(keys)

    def begin(self) -> int:
        if not self._open():
            self.began[self.session] = len(self.log)
        self._open().append({})
        return len(self._open())

    def commit(self) -> bool:
        if not self._open():
            return False
        if len(self._open()) == 1 and self.conflicts():
            self.rollback()
            return False
        self._write(self._open().pop())
        return True

    def rollback(self) -> bool:
        if not self._open():
            return False
        self._open().pop()
        return True

    def changed_keys(self) -> list[str]:
        before, now = self._view(self._open()[:-1]), self._view(self._open())
        return sorted({key for key, _ in before.items() ^ now.items()})

    def switch_to(self, session: str) -> int:
        self.session = session
        return len(self._open())

    def conflicts(self) -> list[str]:
        theirs = {key for key, _ in self.log[self._snapshot() :]}
        return sorted({key for layer in self._open() for key in layer} & theirs)

    def _open(self) -> list[dict[str, str]]:
        return self.layers[self.session]

    def _snapshot(self) -> int:
        return self.began[self.session] if self._open() else len(self.log)

    def _view(self, layers: list[dict[str, str]]) -> dict[str, str]:
        values = dict(self.log[: self._snapshot()])
        for layer in layers:
            values.update(layer)
        return {key: value for key, value in values.items() if value != REMOVED}

    def _write(self, writes: dict[str, str]) -> None:
        if self._open():
            self._open()[-1].update(writes)
        else:
            self.log += writes.items()
