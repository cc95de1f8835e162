from dataclasses import dataclass

IDLE_SECONDS = 600
LIFETIME_SECONDS = 1800


@dataclass(eq=False)
class Session:
    user: str
    token: str
    created_at: int
    refreshed_at: int

    def is_expired(self, now: int) -> bool:
        return now >= min(self.refreshed_at + IDLE_SECONDS, self.created_at + LIFETIME_SECONDS)


class SessionStore:
    def __init__(self) -> None:
        self._by_token: dict[str, Session] = {}

    def create(self, user: str, token: str, now: int) -> None:
        self._by_token[token] = Session(user, token, created_at=now, refreshed_at=now)

    def find(self, token: str) -> Session | None:
        return self._by_token.get(token)

    def all(self) -> list[Session]:
        return list(self._by_token.values())

    def delete(self, session: Session) -> None:
        del self._by_token[session.token]
