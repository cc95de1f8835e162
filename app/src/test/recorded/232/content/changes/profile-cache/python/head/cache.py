from collections import OrderedDict
from collections.abc import Callable

from database import Profile


class ProfileCache:
    """A read-through cache that evicts the least recently read profile."""

    def __init__(self, capacity: int, load: Callable[[str], Profile | None]) -> None:
        self._capacity = capacity
        self._load = load
        self._profiles: OrderedDict[str, Profile] = OrderedDict()

    def get(self, user: str) -> Profile | None:
        if user in self._profiles:
            self._profiles.move_to_end(user)
            return self._profiles[user]
        profile = self._load(user)
        if profile is not None:
            self._profiles[user] = profile
            if len(self._profiles) > self._capacity:
                self._profiles.popitem(last=False)
        return profile

    def invalidate(self, user: str) -> None:
        self._profiles.pop(user, None)
