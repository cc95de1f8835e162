from dataclasses import dataclass


class ProfileError(Exception):
    """A request that the service refuses."""


@dataclass(frozen=True)
class Profile:
    city: str
    followers: int


class Database:
    def __init__(self) -> None:
        self.cities: dict[str, str] = {}
        self.follows: set[tuple[str, str]] = set()  # (follower, target)
        self.loads = 0

    def load_profile(self, user: str) -> Profile | None:
        if user not in self.cities:
            return None
        self.loads += 1
        return Profile(self.cities[user], sum(target == user for _, target in self.follows))
