package onsite.runner.language;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// One compiler or interpreter on this machine, in one sandbox. Creating it starts nothing, and it may not work:
/// [onsite.runner.selftest] finds out.
public interface Installation extends LanguageSupport {
    /// Tells it from the language's other installations, such as `Python 3.15.1 at /usr/bin/python3.15`.
    String name();

    /// Its feature release, such as `Python 3.15`. Installations that differ only in bug fixes have the same one.
    String release();

    /// The files that it depends on, with Onsite's harness. When one changes, it's tested again.
    List<Path> files() throws IOException;

    /// Looks for damage that Onsite's caches hide from the self-tests. May take a minute, so only `doctor` asks.
    default Optional<String> hiddenDamage() throws InterruptedException {
        return Optional.empty();
    }

    /// Only for the [core languages][Language#CORE].
    ///
    /// @param networked whether its programs will have a private network
    default StdioLanguage stdio(boolean networked) {
        throw language().notCore();
    }
}
