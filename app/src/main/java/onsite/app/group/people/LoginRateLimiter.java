package onsite.app.group.people;

import java.time.Duration;
import java.time.Instant;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.Store;

/// Limits password attempts per email, across all servers.
public final class LoginRateLimiter {
    public static final int ALLOWED = 10;
    public static final Duration WINDOW = Duration.ofMinutes(15);

    private final Store store;

    LoginRateLimiter(Store store) {
        this.store = store;
    }

    /// Counts an attempt. Call it before revealing whether the password was right.
    ///
    /// @param email is stored as a hash, because people sometimes type their password there
    /// @return false if there have been too many
    public boolean allow(String email, Instant now) {
        String target = ColumnCodecs.hash(email);
        return store.callInTransaction(GroupScope.ACCOUNTS, () -> {
            store.update("delete from guesses where at <= ?", now.minus(WINDOW));
            boolean allowed = store.number("select count(*) from guesses where target = ?", target) < ALLOWED;
            if (allowed) {
                store.update("insert into guesses (target, at) values (?, ?)", target, now);
            }
            return allowed;
        });
    }

    public void forget(String email) {
        store.update(GroupScope.ACCOUNTS, "delete from guesses where target = ?", ColumnCodecs.hash(email));
    }
}
