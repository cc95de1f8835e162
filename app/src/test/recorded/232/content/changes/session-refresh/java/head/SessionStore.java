import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class SessionStore {
    private final Map<String, Session> byToken = new HashMap<>();

    void create(String user, String token, long now) {
        addToken(new Session(user, now), token);
    }

    void addToken(Session session, String token) {
        session.tokens.add(token);
        byToken.put(token, session);
    }

    Optional<Session> find(String token) {
        return Optional.ofNullable(byToken.get(token));
    }

    List<Session> all() {
        return byToken.values().stream().distinct().toList();
    }

    void delete(Session session) {
        session.tokens.forEach(byToken::remove);
    }
}
