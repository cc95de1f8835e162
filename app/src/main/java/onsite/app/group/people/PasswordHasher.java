package onsite.app.group.people;

import com.password4j.Argon2Function;
import com.password4j.Password;
import com.password4j.types.Argon2;
import java.text.Normalizer;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import onsite.app.platform.text.Refusals;

/// Hashes and checks passwords with Argon2id. Thread-safe.
final class PasswordHasher {
    static final int LENGTH_MIN = 12;
    static final int LENGTH_MAX = 200;

    /// OWASP's Password Storage Cheat Sheet: 19 MiB, 2 passes, 1 lane.
    private static final Argon2Function ARGON2 = Argon2Function.getInstance(19 * 1024, 2, 1, 32, Argon2.ID);

    private static final int SALT_BYTES = 16;
    private static final int DIFFERENT_CHARACTERS_MIN = 5;
    private static final Pattern OBVIOUS = Pattern.compile(
            "(?i)[\\d\\p{Punct} ]*(p[a@]ssw[o0]rd|qwert[yz](uiop)?|admin(istrator)?|onsite|123456)+[\\d\\p{Punct} ]*");
    private static final int PATIENCE_SECONDS = 20;

    /// Allows one hash at a time, so that a flood of attempts can't exhaust memory or CPU.
    private final Semaphore turn = new Semaphore(1, true);

    /// Returns why a new password is unacceptable, if it is.
    static Optional<String> objection(String password, String email) {
        int length = password.codePointCount(0, password.length());
        if (length < LENGTH_MIN || length > LENGTH_MAX) {
            return Optional.of("Use %d to %d characters.".formatted(LENGTH_MIN, LENGTH_MAX));
        }
        if (password.equalsIgnoreCase(email)
                || OBVIOUS.matcher(password).matches()
                || password.codePoints().distinct().count() < DIFFERENT_CHARACTERS_MIN) {
            return Optional.of("That's too easy to guess. Try four random words.");
        }
        return Optional.empty();
    }

    String hash(String password) {
        return inTurn(() -> Password.hash(normal(password))
                .addRandomSalt(SALT_BYTES)
                .with(ARGON2)
                .getResult());
    }

    /// Takes just as long without a hash, so that timing doesn't reveal who has an account.
    boolean matches(String password, Optional<String> hash) {
        if (hash.isEmpty()) {
            var _ = hash(password);
            return false;
        }
        return inTurn(() ->
                Password.check(normal(password), hash.get()).with(Argon2Function.getInstanceFromHash(hash.get())));
    }

    /// Keyboards differ in how they encode an é.
    private static String normal(String password) {
        return Normalizer.normalize(password, Normalizer.Form.NFKC);
    }

    private <T> T inTurn(Supplier<T> work) {
        try {
            if (turn.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                try {
                    return work.get();
                } finally {
                    turn.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw Refusals.unavailable("Server busy", "Too many people are signing in. Try again in a moment.");
    }
}
