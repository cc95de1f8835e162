import java.util.ArrayList;
import java.util.List;

final class Session {
    private static final long IDLE_SECONDS = 600;
    private static final long LIFETIME_SECONDS = 1800;

    final String user;
    final List<String> tokens = new ArrayList<>(); // Oldest first.
    final long createdAt;
    long refreshedAt;

    Session(String user, long now) {
        this.user = user;
        this.createdAt = now;
        this.refreshedAt = now;
    }

    String currentToken() {
        return tokens.get(tokens.size() - 1);
    }

    boolean isPreviousToken(String token) {
        return tokens.size() > 1 && tokens.get(tokens.size() - 2).equals(token);
    }

    boolean isExpired(long now) {
        return now >= Math.min(refreshedAt + IDLE_SECONDS, createdAt + LIFETIME_SECONDS);
    }
}
