from conditions import matches
from rollout import in_rollout
from store import Store


class Flags:
    def __init__(self, database):
        self._store = Store(database)

    def save(self, key, definition):
        self._store.save(key, definition)

    def delete(self, key):
        self._store.delete(key)

    def is_on(self, key, user):
        flag = self._store.get(key)
        if flag is None or not flag.enabled:
            return False
        return self._decide(flag, user)

    def _decide(self, flag, user):
        for rule in flag.rules:
            if all(matches(condition, user) for condition in rule.conditions):
                return in_rollout(flag.key, user["id"], rule.percent)
        return False
