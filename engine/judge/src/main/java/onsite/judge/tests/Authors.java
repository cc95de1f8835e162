package onsite.judge.tests;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.exercise.Problem;
import onsite.workshop.language.CompileWorkers;
import onsite.workshop.language.JavaToolchain;
import org.jspecify.annotations.Nullable;

/// An LRU pool of running `Tests.java` processes, so that checkers respond immediately. Thread-safe; requests for
/// different packages run concurrently.
public final class Authors implements AutoCloseable {
    private static final int RUNNING_MAX = 4;

    private final CompileWorkers compiler;
    private final JavaToolchain jdk;
    private final Map<String, Place> places = new LinkedHashMap<>(16, 0.75f, true);

    public Authors(CompileWorkers compiler, JavaToolchain jdk) {
        this.compiler = compiler;
        this.jdk = jdk;
    }

    /// A callback that uses a process while the pool keeps it open.
    public interface Question<T> {
        T ask(Author author) throws IOException, PackageFault;
    }

    /// One package's entry in the pool. Its monitor is held during a request.
    private static final class Place {
        private @Nullable Author author;

        private volatile long askedAt = System.nanoTime();

        /// Whether it was evicted, for another package or for being idle.
        private boolean givenUp;

        void close() {
            if (author != null) {
                author.close();
                author = null;
            }
        }
    }

    public <T> T ask(Problem problem, Question<T> question) throws IOException, InterruptedException, PackageFault {
        while (true) {
            Place place = place(problem);
            synchronized (place) {
                if (!place.givenUp) {
                    return ask(place, problem, question);
                }
            }
        }
    }

    private <T> T ask(Place place, Problem problem, Question<T> question)
            throws IOException, InterruptedException, PackageFault {
        try {
            return question.ask(running(place, problem));
        } catch (IOException e) {
            place.close();
            return question.ask(running(place, problem)); // somebody may have ended it
        }
    }

    private Author running(Place place, Problem problem) throws IOException, InterruptedException, PackageFault {
        Author author = place.author;
        if (author == null || !author.isAlive()) {
            author = Author.open(problem, compiler, jdk);
            place.author = author;
        }
        return author;
    }

    private Place place(Problem problem) {
        String key = problem.slug() + " " + problem.version() + " " + problem.directory();
        Place place;
        Place eldest = null;
        synchronized (places) {
            place = places.computeIfAbsent(key, missing -> new Place());
            place.askedAt = System.nanoTime();
            if (places.size() > RUNNING_MAX) {
                var first = places.entrySet().iterator();
                eldest = first.next().getValue();
                first.remove();
            }
        }
        if (eldest != null) {
            giveUp(eldest);
        }
        return place;
    }

    /// Stops the processes that have been idle for this long. Each uses 100 MB or more.
    public void closeUnused(Duration time) {
        List<Place> unused;
        synchronized (places) {
            unused = places.values().stream()
                    .filter(place -> System.nanoTime() - place.askedAt > time.toNanos())
                    .toList();
            places.values().removeAll(unused);
        }
        unused.forEach(Authors::giveUp);
    }

    private static void giveUp(Place place) {
        synchronized (place) { // waits for whoever asks it
            place.givenUp = true;
            place.close();
        }
    }

    @Override
    public void close() {
        List<Place> all;
        synchronized (places) {
            all = List.copyOf(places.values());
            places.clear();
        }
        all.forEach(Authors::giveUp);
    }
}
