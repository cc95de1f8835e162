package onsite.app.exercises.incident;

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
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.exercise.ExerciseId;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ShopLauncher;
import onsite.incident.shift.ShiftEvent;
import onsite.runner.sandbox.BuildFolder;
import org.jspecify.annotations.Nullable;

/// The registry of running shops: at most one per user. Thread-safe.
public final class RunningShopRegistry implements AutoCloseable {

    /// Longer than any running shift goes without an event.
    private static final Duration SILENCE_MAX = Duration.ofHours(2);

    private final SharedProgramRunner shared;
    private final Path folder;
    private final Map<PersonId, RunningShopSession> latest = new ConcurrentHashMap<>();
    private final Optional<Sharing> sharing;
    private final ShopWaitingLine line;
    private @Nullable ShopLauncher shops;

    /// Settings for a group's server, which may be one of several.
    private record Sharing(int shopsMax, Clock clock) {}

    /// Starts a shop in a folder.
    interface Opening {
        LiveShop open(ShopLauncher shops, Path folder) throws InterruptedException;
    }

    /// @param folder for the log files. A shop's logs are kept until the next shop starts
    public RunningShopRegistry(SharedProgramRunner shared, Path folder) {
        this(shared, folder, Optional.empty());
    }

    private RunningShopRegistry(SharedProgramRunner shared, Path folder, Optional<Sharing> sharing) {
        this.shared = shared;
        this.folder = folder;
        this.sharing = sharing;
        this.line = new ShopWaitingLine(sharing.map(Sharing::clock).orElseGet(Clock::systemUTC));
    }

    /// @param shopsMax the limit on concurrent shops; more would slow each other down and distort measurements
    public static RunningShopRegistry ofGroup(SharedProgramRunner shared, Path folder, int shopsMax, Clock clock) {
        return new RunningShopRegistry(shared, folder, Optional.of(new Sharing(shopsMax, clock)));
    }

    Optional<RunningShopSession> of(PersonId person) {
        return Optional.ofNullable(latest.get(person)).filter(shop -> !shop.hasEnded());
    }

    Optional<RunningShopSession> of(PersonId person, Attempt attempt) {
        return of(person).filter(shop -> shop.attempt().id().equals(attempt.id()));
    }

    /// Starts a shop asynchronously. The attempt gets a `Ready` event when the shop is up, or else an `End`.
    ///
    /// @param everySecond called while the shop runs
    /// @throws RefusalException if this user already has one, or has to wait; they then have a place in [#line]
    RunningShopSession start(
            PersonId person,
            ExerciseId exercise,
            IncidentAttemptLog attempts,
            Supplier<Attempt> begin,
            Opening opening,
            Consumer<RunningShopSession> everySecond) {
        if (!shared.mayRun()) {
            throw SharedProgramRunner.refusal();
        }
        synchronized (latest) {
            if (of(person).isPresent()) {
                throw Refusals.conflict(
                        "A shop is already running",
                        "You can only run one shop at a time. End "
                                + of(person)
                                        .map(shop -> shop.attempt().exercise())
                                        .orElse("it")
                                + " first.");
            }
            sharing.ifPresent(it -> requireTurn(person, exercise, it.shopsMax()));
            latest.values().removeIf(RunningShopSession::hasEnded);
            discardOldLogs();
            Attempt attempt = begin.get();
            var shop = new RunningShopSession(attempts, attempt);
            latest.put(person, shop);
            shop.run(() -> opening.open(shops(), folder.resolve(attempt.id().text())), everySecond);
            return shop;
        }
    }

    private void requireTurn(PersonId person, ExerciseId exercise, int shopsMax) {
        long running = latest.values().stream().filter(shop -> !shop.hasEnded()).count();
        int position = line.join(person, exercise);
        if (running + position > shopsMax) {
            throw Refusals.conflict(
                    "No room for another shop",
                    ("All of this server's shops are in use. You're number %d in line."
                                    + " Try again within %d seconds to keep your place.")
                            .formatted(position, ShopWaitingLine.PATIENCE.toSeconds()));
        }
        line.leave(person);
    }

    /// Always empty on one person's server.
    ShopWaitingLine line() {
        return line;
    }

    private synchronized ShopLauncher shops() {
        if (shops == null) {
            shops = new ShopLauncher(shared.runner(), Clock.systemUTC());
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
            throw new RefusalException(
                    RefusalReason.BROKEN,
                    "No room for the shop",
                    "Onsite can't use " + folder + ": " + e.getMessage() + ".");
        }
    }

    /// Loads an attempt, and ends it if it has neither a shop nor an `End` event, which means that Onsite was
    /// killed.
    Attempt settled(PersonId person, IncidentAttemptLog attempts, Supplier<Attempt> read) {
        synchronized (latest) {
            Attempt attempt = read.get();
            if (attempt.has(ShiftEvent.End.class) || of(person, attempt).isPresent()) {
                return attempt;
            }
            if (sharing.filter(it -> mayRunElsewhere(attempt, it.clock())).isPresent()) {
                throw Refusals.conflict(
                        "This shop is on another server",
                        "Another server of your group started it. Reload the page, or start again"
                                + " if that server is gone.");
            }
            // If the shop ended just now, its own event wins and this one is dropped.
            attempts.add(attempt, new ShiftEvent.End(attempt.lastSecond(), ShiftEvent.Ending.INTERRUPTED));
            return read.get();
        }
    }

    /// A shop that ran on this server would have left a log folder.
    private boolean mayRunElsewhere(Attempt attempt, Clock clock) {
        Instant last = attempt.at().plusSeconds(attempt.lastSecond());
        return !Files.exists(folder.resolve(attempt.id().text()))
                && clock.instant().isBefore(last.plus(SILENCE_MAX));
    }

    @Override
    public void close() {
        latest.values().forEach(shop -> shop.end(ShiftEvent.Ending.INTERRUPTED, ""));
    }
}
