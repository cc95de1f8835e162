package onsite.app.incident;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.app.store.Person;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Refusal;
import onsite.incident.live.LiveShop;
import onsite.incident.live.Shops;
import onsite.incident.shift.Entry;
import onsite.workshop.sandbox.BuildFolder;
import org.jspecify.annotations.Nullable;

/// The registry of running shops: at most one per user. Thread-safe.
public final class RunningShops implements AutoCloseable {

    /// Longer than any running shift goes without an entry.
    private static final Duration SILENCE_MAX = Duration.ofHours(2);

    private final SharedWorkshop shared;
    private final Path folder;
    private final Map<Person, RunningShop> latest = new ConcurrentHashMap<>();
    private final Optional<Sharing> sharing;
    private @Nullable Shops shops;

    /// Settings for a group's server, which may be one of several.
    private record Sharing(int shopsMax, Clock clock) {}

    /// Starts a shop in a folder.
    interface Opening {
        LiveShop open(Shops shops, Path folder) throws InterruptedException;
    }

    /// @param folder for the log files. A shop's logs are kept until the next shop starts
    public RunningShops(SharedWorkshop shared, Path folder) {
        this(shared, folder, Optional.empty());
    }

    private RunningShops(SharedWorkshop shared, Path folder, Optional<Sharing> sharing) {
        this.shared = shared;
        this.folder = folder;
        this.sharing = sharing;
    }

    /// @param shopsMax the limit on concurrent shops; more would slow each other down and distort measurements
    public static RunningShops ofGroup(SharedWorkshop shared, Path folder, int shopsMax, Clock clock) {
        return new RunningShops(shared, folder, Optional.of(new Sharing(shopsMax, clock)));
    }

    Optional<RunningShop> of(Person person) {
        return Optional.ofNullable(latest.get(person)).filter(shop -> !shop.hasEnded());
    }

    Optional<RunningShop> of(Person person, Logbook.Attempt attempt) {
        return of(person).filter(shop -> shop.attempt().id().equals(attempt.id()));
    }

    /// Starts a shop asynchronously. The attempt gets a `READY` entry when the shop is up, or else an `END`.
    ///
    /// @param everySecond called while the shop runs
    /// @throws Refusal if this user already has one
    RunningShop start(
            Person person,
            Logbook logbook,
            Supplier<Logbook.Attempt> begin,
            Opening opening,
            Consumer<RunningShop> everySecond) {
        if (!shared.mayRun()) {
            throw SharedWorkshop.refusal();
        }
        synchronized (latest) {
            if (of(person).isPresent()) {
                throw new Refusal(
                        409,
                        "A shop is already running",
                        "You can only run one shop at a time. End "
                                + of(person)
                                        .map(shop -> shop.attempt().exercise())
                                        .orElse("it")
                                + " first.");
            }
            long running =
                    latest.values().stream().filter(shop -> !shop.hasEnded()).count();
            if (sharing.filter(it -> running >= it.shopsMax()).isPresent()) {
                throw new Refusal(
                        409,
                        "No room for another shop",
                        "Others are using all the shops that this server can run. Try again in a" + " few minutes.");
            }
            discardOldLogs();
            Logbook.Attempt attempt = begin.get();
            var shop = new RunningShop(logbook, attempt);
            latest.put(person, shop);
            shop.run(() -> opening.open(shops(), folder.resolve(attempt.id().text())), everySecond);
            return shop;
        }
    }

    private synchronized Shops shops() {
        if (shops == null) {
            shops = new Shops(shared.workshop(), Clock.systemUTC());
        }
        return shops;
    }

    private void discardOldLogs() {
        List<String> used = latest.values().stream()
                .filter(shop -> !shop.hasEnded())
                .map(shop -> shop.attempt().id().text())
                .toList();
        try (Stream<Path> all = Files.list(Files.createDirectories(folder))) {
            all.filter(each -> !used.contains(each.getFileName().toString())).forEach(BuildFolder::discard);
        } catch (IOException e) {
            throw new Refusal(500, "No room for the shop", "Onsite can't use " + folder + ": " + e.getMessage() + ".");
        }
    }

    /// Loads an attempt, and ends it if it has neither a shop nor an `END` entry, which means that Onsite was killed.
    Logbook.Attempt settled(Person person, Logbook logbook, Supplier<Logbook.Attempt> read) {
        synchronized (latest) {
            Logbook.Attempt attempt = read.get();
            if (attempt.isTalk()
                    || attempt.has(Entry.Type.END)
                    || of(person, attempt).isPresent()) {
                return attempt;
            }
            if (sharing.filter(it -> mayRunElsewhere(attempt, it.clock())).isPresent()) {
                throw new Refusal(
                        409,
                        "This shop is on another server",
                        "Another server of your group started it. Reload the page, or start again"
                                + " if that server is gone.");
            }
            // If the shop ended just now, its own entry wins and this one is dropped.
            logbook.add(
                    attempt,
                    new Entry(
                            Entry.Type.END,
                            attempt.entries().getLast().second(),
                            Map.of("why", Entry.Ending.INTERRUPTED.id())));
            return read.get();
        }
    }

    /// A shop that ran on this server would have left a log folder.
    private boolean mayRunElsewhere(Logbook.Attempt attempt, Clock clock) {
        Instant last = attempt.at().plusSeconds(attempt.entries().getLast().second());
        return !Files.exists(folder.resolve(attempt.id().text()))
                && clock.instant().isBefore(last.plus(SILENCE_MAX));
    }

    @Override
    public void close() {
        latest.values().forEach(shop -> shop.end(Entry.Ending.INTERRUPTED, ""));
    }
}
