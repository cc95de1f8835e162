from cache import ProfileCache
from database import Database, Profile, ProfileError

CACHE_CAPACITY = 3


class ProfileService:
    def __init__(self, db: Database) -> None:
        self._db = db
        self._cache = ProfileCache(CACHE_CAPACITY, db.load_profile)

    def get(self, user: str) -> Profile:
        profile = self._cache.get(user)
        if profile is None:
            raise ProfileError("unknown user")
        return profile

    def create(self, user: str, city: str) -> None:
        if user in self._db.cities:
            raise ProfileError("handle is taken")
        self._db.cities[user] = city

    def move(self, user: str, city: str) -> None:
        self._require(user)
        self._db.cities[user] = city
        self._cache.invalidate(user)

    def set_following(self, user: str, target: str, following: bool) -> None:
        self._require(user, target)
        if user == target:
            raise ProfileError("can't follow yourself")
        if following:
            self._db.follows.add((user, target))
        else:
            self._db.follows.discard((user, target))
        self._cache.invalidate(target)

    def delete(self, user: str) -> None:
        self._require(user)
        del self._db.cities[user]
        self._db.follows = {pair for pair in self._db.follows if user not in pair}
        self._cache.invalidate(user)

    def following(self, user: str) -> list[str]:
        self._require(user)
        return sorted(target for follower, target in self._db.follows if follower == user)

    def loads(self) -> int:
        return self._db.loads

    def _require(self, *users: str) -> None:
        if any(user not in self._db.cities for user in users):
            raise ProfileError("unknown user")
