"""A small site for tests: a database that counts its reads, and a server."""

from flags import Flags


class Database:
    def __init__(self):
        self.reads = 0
        self.after_read = lambda: None
        self._rows = {}
        self._revision = 0

    def get(self, key):
        self.reads += 1
        text = self._rows.get(key)
        self.after_read()
        return text

    def put(self, key, text):
        self._rows[key] = text
        self._revision += 1

    def delete(self, key):
        self._rows.pop(key, None)
        self._revision += 1

    def revision(self):
        return self._revision


class Site:
    """Pass the database of another site to get a second server."""

    def __init__(self, database=None):
        self.database = database or Database()
        self.flags = Flags(self.database)

    def define(self, key, *rules, enabled=True, requires=()):
        self.flags.save(key, {"enabled": enabled, "rules": list(rules), "requires": list(requires)})

    def on(self, key, user_id="ada", **attributes):
        return self.flags.is_on(key, {"id": user_id, **attributes})


def rule(*conditions, percent=100):
    """Without conditions, it matches everybody."""
    return {"when": [list(condition) for condition in conditions], "percent": percent}
