import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class SessionStore {
    private final Map<String, Session> byToken = new HashMap<>();

    void create(String user, String token, long now) {
        byToken.put(token, new Session(user, token, now));
    }

    Optional<Session> find(String token) {
        return Optional.ofNullable(byToken.get(token));
    }

    List<Session> all() {
        return List.copyOf(byToken.values());
    }

    void delete(Session session) {
        byToken.remove(session.token);
    }
}
