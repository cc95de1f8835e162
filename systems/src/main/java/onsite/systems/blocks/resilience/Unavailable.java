package onsite.systems.blocks.resilience;

import java.util.Optional;
import java.util.stream.Stream;

/// A dependency is down or overloaded. The same request may work in a moment, so clients get a 503 with this
/// exception's message.
public final class Unavailable extends RuntimeException {
    public Unavailable(String sentence) {
        // No stack trace: during an outage, every request ends here, and we know why.
        super(sentence, null, false, false);
    }

    /// Finds it among the causes. Futures wrap what their tasks throw.
    public static Optional<Unavailable> in(Throwable failure) {
        return Stream.iterate(failure, each -> each != null, Throwable::getCause)
                .filter(Unavailable.class::isInstance)
                .map(Unavailable.class::cast)
                .findFirst();
    }
}
