package onsite.runner.selftest;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageDefinition;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.Lazy;
import onsite.runner.language.VersionQueries;
import org.jspecify.annotations.Nullable;

/// A language's installations in the best sandbox, and then in the fallback. It searches only as far as it's read.
/// Thread-safe.
final class CandidateList implements AutoCloseable {
    private final LanguageDefinition definition;
    private final Lazy<Optional<LanguageHost>> fallback;
    private final VersionQueries queries = new VersionQueries();
    private final List<InstallationCandidate> found = new CopyOnWriteArrayList<>();

    private LanguageHost host;
    private boolean isInFallback;
    private @Nullable Iterator<Installation> unread;

    CandidateList(LanguageDefinition definition, LanguageHost best, Lazy<Optional<LanguageHost>> fallback) {
        this.definition = definition;
        this.host = best;
        this.fallback = fallback;
    }

    /// @return empty past the end
    synchronized Optional<InstallationCandidate> get(int index) {
        if (unread == null) {
            unread = definition.installations(host, queries).iterator();
        }
        while (index >= found.size()) {
            if (unread.hasNext()) {
                found.add(new InstallationCandidate(unread.next(), host));
            } else if (isInFallback
                    || found.isEmpty()
                    || fallback.getUnchecked().isEmpty()) {
                return Optional.empty();
            } else {
                isInFallback = true;
                host = fallback.getUnchecked().orElseThrow();
                unread = definition.installations(host, queries).iterator();
            }
        }
        return Optional.of(found.get(index));
    }

    /// What the search has passed over so far.
    VersionQueries queries() {
        return queries;
    }

    boolean hasChanged() {
        return found.stream().anyMatch(InstallationCandidate::hasChanged);
    }

    @Override
    public void close() {
        found.forEach(candidate -> candidate.installation.close());
    }
}
