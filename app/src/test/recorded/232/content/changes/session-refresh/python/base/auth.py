from collections.abc import Callable

from store import Session, SessionStore


class AuthError(Exception):
    pass


class AuthService:
    def __init__(self, new_token: Callable[[], str]) -> None:
        self._new_token = new_token
        self._store = SessionStore()
        self._now = 0

    def advance(self, seconds: int) -> None:
        self._now += seconds

    def login(self, user: str) -> str:
        token = self._new_token()
        self._store.create(user, token, self._now)
        return token

    def refresh(self, token: str) -> str:
        session = self._live_session(token)
        session.refreshed_at = self._now
        return session.token

    def logout(self, token: str) -> None:
        self._store.delete(self._live_session(token))

    def count_sessions(self, user: str) -> int:
        return sum(s.user == user and not s.is_expired(self._now) for s in self._store.all())

    def purge(self) -> int:
        expired = [s for s in self._store.all() if s.is_expired(self._now)]
        for session in expired:
            self._store.delete(session)
        return len(expired)

    def _live_session(self, token: str) -> Session:
        session = self._store.find(token)
        if session is None or session.is_expired(self._now):
            raise AuthError("invalid token")
        return session
