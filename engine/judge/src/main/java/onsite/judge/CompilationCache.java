package onsite.judge;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.runner.language.Compilation;
import onsite.runner.language.LanguageSupport;
import onsite.runner.language.Program;
import org.jspecify.annotations.Nullable;

/// Caches each user's latest compiled program, so that code that was saved or run before isn't compiled again. Users
/// never share an entry. Thread-safe.
final class CompilationCache implements AutoCloseable {
    private static final int PEOPLE_MAX = 32;

    private final Map<String, Shared> latest = new LinkedHashMap<>(16, 0.75f, true);

    /// The program of this submission, which may not be compiled yet. The caller closes it.
    Shared of(String owner, LanguageSupport language, Problem problem, Submission submission)
            throws IOException, InterruptedException {
        Shared wanted = unshared(language, problem, submission);
        var dropped = new ArrayList<Shared>();
        synchronized (latest) {
            Shared known = latest.get(owner);
            if (known != null && known.isSameAs(wanted)) {
                return known.retained();
            }
            if (known != null) {
                dropped.add(known);
            }
            latest.put(owner, wanted.retained());
            if (latest.size() > PEOPLE_MAX) {
                var eldest = latest.values().iterator();
                dropped.add(eldest.next());
                eldest.remove();
            }
        }
        dropped.forEach(Shared::close);
        return wanted;
    }

    /// Like [#of], but bypasses the cache.
    static Shared unshared(LanguageSupport language, Problem problem, Submission submission)
            throws IOException, InterruptedException {
        DriverCode code = driverCode(problem, submission);
        return new Shared(language.current(), code, problem.signature(), DriverCode.of(problem, submission));
    }

    /// The code that's compiled for a submission, which may have been written for another site.
    static Submission adapted(Problem problem, Submission submission) throws IOException {
        return driverCode(problem, submission).withDriver();
    }

    /// Like [#adapted], but without a driver that only repeats the call.
    static Submission calledOnce(Problem problem, Submission submission) throws IOException {
        DriverCode code = driverCode(problem, submission);
        return code.onlyRepeats() ? code.submission() : code.withDriver();
    }

    private static DriverCode driverCode(Problem problem, Submission submission) throws IOException {
        Submission latest = SolutionVersions.latest(submission, problem.signature());
        Submission adapted =
                GridCharLiteralRewriter.replaced(SignatureAdapters.adapted(problem, latest), problem.signature());
        return DriverCode.of(problem, adapted);
    }

    @Override
    public void close() {
        List<Shared> all;
        synchronized (latest) {
            all = List.copyOf(latest.values());
            latest.clear();
        }
        all.forEach(Shared::close);
    }

    /// A reference-counted program, compiled once and deleted when its last user closes it.
    static final class Shared implements AutoCloseable {
        private final LanguageSupport language;
        private final Submission submission;
        private final Submission withoutDriver;
        private final Signature signature;
        private final DriverCode driver;
        private final AtomicInteger users = new AtomicInteger(1);
        private final ReentrantLock compiling = new ReentrantLock();
        private volatile Compilation.@Nullable Done<Program> done;
        private @Nullable Compilation<Program> last;

        private Shared(LanguageSupport language, DriverCode code, Signature signature, DriverCode driver) {
            this.withoutDriver = code.submission();
            this.driver = driver;
            this.language = language;
            this.submission = code.withDriver();
            this.signature = signature;
        }

        private boolean isSameAs(Shared other) {
            return language.equals(other.language)
                    && submission.language() == other.submission.language()
                    && submission.files().equals(other.submission.files())
                    && signature.equals(other.signature);
        }

        private Shared retained() {
            users.incrementAndGet();
            return this;
        }

        /// Compiles on first use; don't close the returned program. A failure isn't cached, because a busy
        /// machine can cause one.
        Compilation<Program> compile() throws IOException, InterruptedException {
            compiling.lockInterruptibly();
            try {
                Compilation<Program> known = done;
                Compilation<Program> result = known == null ? compileNow() : known;
                if (result instanceof Compilation.Done<Program> compiled) {
                    done = compiled;
                }
                last = result;
                return result;
            } finally {
                compiling.unlock();
            }
        }

        /// The harness can call more solutions than a driver can, so one that only repeats the call gives way to it.
        private Compilation<Program> compileNow() throws IOException, InterruptedException {
            Compilation<Program> compilation = language.compile(submission, signature);
            if (driver.failedInDriver(compilation) && driver.onlyRepeats()) {
                return language.compile(withoutDriver, signature);
            }
            return driver.withoutDriverLines(compilation);
        }

        /// Like [#compile], but also reuses a failure, because no verdict depends on it.
        Compilation<Program> compileDraft() throws IOException, InterruptedException {
            compiling.lockInterruptibly();
            try {
                return last == null ? compile() : last;
            } finally {
                compiling.unlock();
            }
        }

        @Override
        public void close() {
            boolean isLast = users.decrementAndGet() == 0;
            Compilation.Done<Program> compiled = done;
            if (isLast && compiled != null) {
                compiled.program().close();
            }
        }
    }
}
