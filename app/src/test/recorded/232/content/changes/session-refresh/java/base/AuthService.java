import java.util.function.Supplier;

final class AuthService {
    static final class AuthException extends RuntimeException {
        AuthException(String message) {
            super(message);
        }
    }

    private final Supplier<String> newToken;
    private final SessionStore store = new SessionStore();
    private long now;

    AuthService(Supplier<String> newToken) {
        this.newToken = newToken;
    }

    void advance(long seconds) {
        now += seconds;
    }

    String login(String user) {
        String token = newToken.get();
        store.create(user, token, now);
        return token;
    }

    String refresh(String token) {
        Session session = liveSession(token);
        session.refreshedAt = now;
        return session.token;
    }

    void logout(String token) {
        store.delete(liveSession(token));
    }

    long countSessions(String user) {
        return store.all().stream().filter(s -> s.user.equals(user) && !s.isExpired(now)).count();
    }

    int purge() {
        var expired = store.all().stream().filter(s -> s.isExpired(now)).toList();
        expired.forEach(store::delete);
        return expired.size();
    }

    private Session liveSession(String token) {
        return store.find(token)
                .filter(session -> !session.isExpired(now))
                .orElseThrow(() -> new AuthException("invalid token"));
    }
}
