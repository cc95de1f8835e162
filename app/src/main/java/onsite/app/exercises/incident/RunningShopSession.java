package onsite.app.exercises.incident;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.text.Refusals;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ShopException;
import onsite.incident.shift.CustomerImpact;
import onsite.incident.shift.ShiftEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages the shop of one attempt, from start to end. Events are stored immediately, and customer traffic every ten
/// seconds. Thread-safe.
final class RunningShopSession {

    /// The idle timeout for a browser. A background tab may poll only once a minute.
    static final Duration PAGE_IDLE_TIMEOUT = Duration.ofSeconds(150);

    static final Duration TERMINAL_IDLE_TIMEOUT = Duration.ofMinutes(15);

    private static final int STORED_EVERY = 10;
    private static final int SECONDS_MAX = 3600;
    private static final Logger log = LoggerFactory.getLogger(RunningShopSession.class);

    private final IncidentAttemptLog attempts;
    private final Map<String, Evidence> shown = new ConcurrentHashMap<>();
    private Attempt attempt;
    private @Nullable LiveShop shop;
    private @Nullable Thread starting;
    private int stored;
    private boolean ended;
    private long deadline = System.nanoTime() + PAGE_IDLE_TIMEOUT.toNanos();

    RunningShopSession(IncidentAttemptLog attempts, Attempt attempt) {
        this.attempts = attempts;
        this.attempt = attempt;
    }

    interface Start {
        LiveShop open() throws InterruptedException;
    }

    synchronized void run(Start start, Consumer<RunningShopSession> everySecond) {
        starting = Thread.ofPlatform().daemon().name("shift").start(() -> hold(start, everySecond));
    }

    private void hold(Start start, Consumer<RunningShopSession> everySecond) {
        try (LiveShop opened = start.open()) {
            ready(opened);
            while (!hasEnded()) {
                tick(opened);
                everySecond.accept(this);
                opened.awaitSecond(opened.now() + 1);
            }
        } catch (InterruptedException _) {
            end(ShiftEvent.Ending.INTERRUPTED, "");
        } catch (ShopException e) {
            end(
                    e.reason() == ShopException.Reason.BUSY ? ShiftEvent.Ending.BUSY : ShiftEvent.Ending.BROKEN,
                    e.sentence());
        } catch (RuntimeException e) {
            log.error("a shop failed", e);
            end(ShiftEvent.Ending.BROKEN, "The shop failed: " + e.getMessage());
        }
    }

    private synchronized void ready(LiveShop opened) {
        starting = null;
        shop = opened;
        add(second ->
                new ShiftEvent.Ready(second, OptionalInt.of(opened.clock(0).toSecondOfDay())));
        notifyAll();
    }

    private synchronized void tick(LiveShop opened) {
        if (System.nanoTime() - deadline > 0 || opened.now() > SECONDS_MAX) {
            end(ShiftEvent.Ending.LEFT, "");
        } else if (opened.now() >= stored + STORED_EVERY) {
            storeSeconds();
        }
    }

    /// A keep-alive: the shop keeps running for at least this long.
    synchronized void keepAlive(Duration patience) {
        long until = System.nanoTime() + patience.toNanos();
        if (until - deadline > 0) {
            deadline = until;
        }
    }

    /// Blocks until the shop is running or has ended.
    synchronized void awaitStart() throws InterruptedException {
        while (shop == null && !ended) {
            wait();
        }
    }

    private ShiftEvent unstored(List<PerSecondTraffic> all) {
        return new ShiftEvent.Seconds(all.size(), CustomerImpact.text(all.subList(stored, all.size())));
    }

    private void storeSeconds() {
        List<PerSecondTraffic> all = shop == null || ended ? List.of() : shop.seconds();
        if (all.size() > stored) {
            attempt = attempts.add(attempt, unstored(all));
            stored = all.size();
        }
    }

    /// Appends the event that `at` creates for the current second. Does nothing after the end.
    synchronized void add(IntFunction<ShiftEvent> at) {
        if (!ended) {
            storeSeconds();
            attempt = attempts.add(attempt, at.apply(stored));
        }
    }

    synchronized Attempt attempt() {
        return attempt;
    }

    /// All events, including the traffic that isn't stored yet.
    synchronized List<ShiftEvent> events() {
        return shop == null || ended
                ? attempt.events()
                : Stream.concat(attempt.events().stream(), Stream.of(unstored(shop.seconds())))
                        .toList();
    }

    /// @throws RefusalException while the shop is starting
    synchronized LiveShop shop() {
        if (shop == null) {
            throw Refusals.conflict("Not yet", "The shop is still starting.");
        }
        return shop;
    }

    /// The evidence that pages have shown, by key. Users pin what they saw, which may no longer be visible by then.
    Map<String, Evidence> shown() {
        return shown;
    }

    synchronized boolean hasEnded() {
        return ended;
    }

    synchronized void end(ShiftEvent.Ending why, String text) {
        try {
            add(second -> new ShiftEvent.End(second, Optional.of(why), Optional.of(text)));
        } finally {
            ended = true;
            notifyAll();
            if (shop != null) {
                shop.close();
            } else if (starting != null) {
                starting.interrupt();
            }
        }
    }
}
