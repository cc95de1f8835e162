final class Session {
    private static final long IDLE_SECONDS = 600;
    private static final long LIFETIME_SECONDS = 1800;

    final String user;
    final String token;
    final long createdAt;
    long refreshedAt;

    Session(String user, String token, long now) {
        this.user = user;
        this.token = token;
        this.createdAt = now;
        this.refreshedAt = now;
    }

    boolean isExpired(long now) {
        return now >= Math.min(refreshedAt + IDLE_SECONDS, createdAt + LIFETIME_SECONDS);
    }
}
