from dataclasses import dataclass

IDLE_SECONDS = 600
LIFETIME_SECONDS = 1800


@dataclass(eq=False)
class Session:
    user: str
    tokens: list[str]  # Oldest first.
    created_at: int
    refreshed_at: int

    @property
    def current_token(self) -> str:
        return self.tokens[-1]

    @property
    def previous_token(self) -> str | None:
        return self.tokens[-2] if len(self.tokens) > 1 else None

    def is_expired(self, now: int) -> bool:
        return now >= min(self.refreshed_at + IDLE_SECONDS, self.created_at + LIFETIME_SECONDS)


class SessionStore:
    def __init__(self) -> None:
        self._sessions: set[Session] = set()
        self._by_token: dict[str, Session] = {}

    def create(self, user: str, token: str, now: int) -> None:
        session = Session(user, [], created_at=now, refreshed_at=now)
        self._sessions.add(session)
        self.add_token(session, token)

    def add_token(self, session: Session, token: str) -> None:
        session.tokens.append(token)
        self._by_token[token] = session

    def find(self, token: str) -> Session | None:
        return self._by_token.get(token)

    def all(self) -> list[Session]:
        return list(self._sessions)

    def delete(self, session: Session) -> None:
        self._sessions.remove(session)
        for token in session.tokens:
            del self._by_token[token]
