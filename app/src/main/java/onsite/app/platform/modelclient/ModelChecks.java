package onsite.app.platform.modelclient;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.text.RecordJson;
import onsite.debrief.GradingCheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives a model the [GradingCheck] in the background, and remembers the result. A result belongs to the address, the
/// model's name and the version of the check. It expires, because a name can hide a new model. Thread-safe.
final class ModelChecks {

    private static final Logger log = LoggerFactory.getLogger(ModelChecks.class);
    private static final Duration VALID = Duration.ofDays(30);
    private static final long WAIT_SECONDS = 3;
    private static final CompletableFuture<String> NOT_RUNNING = CompletableFuture.completedFuture("");

    private final LanguageModelStore store;
    private final Clock clock;

    /// Each model's latest check. It completes with the reason why there's no result, or with an empty string.
    private final Map<String, CompletableFuture<String>> runs = new ConcurrentHashMap<>();

    /// The components are stored.
    record Result(int version, Instant at, boolean passed) {}

    ModelChecks(LanguageModelStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /// Whether the model passed; empty if it hasn't taken the check lately.
    Optional<Boolean> result(LlmEndpoint server) {
        try {
            return store.values()
                    .state(name(server))
                    .map(json -> RecordJson.read(json, Result.class))
                    .filter(it -> it.version() == GradingCheck.version()
                            && it.at().plus(VALID).isAfter(clock.instant()))
                    .map(Result::passed);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    boolean hasPassed(LlmEndpoint server) {
        return result(server).orElse(false);
    }

    /// Does nothing if the model has a result, or is taking the check.
    synchronized void startIfNew(LanguageModelClient model) {
        if (run(model.server()).isDone() && result(model.server()).isEmpty()) {
            start(model);
        }
    }

    /// Like [#startIfNew], but also for a model that has failed.
    synchronized void startUnlessPassed(LanguageModelClient model) {
        if (run(model.server()).isDone() && !hasPassed(model.server())) {
            start(model);
        }
    }

    private void start(LanguageModelClient model) {
        runs.put(name(model.server()), CompletableFuture.supplyAsync(() -> give(model), Thread::startVirtualThread));
    }

    private String give(LanguageModelClient model) {
        var check = new GradingCheck(clock.millis());
        try {
            String reply = model.inBackground(ReplyFormat.TEXT).reply(List.of(check.request()));
            var result = new Result(GradingCheck.version(), clock.instant(), check.isPassedBy(reply));
            store.values().setState(name(model.server()), RecordJson.write(result));
            return "";
        } catch (Unavailable e) {
            return e.sentence();
        } catch (RuntimeException e) {
            log.warn("the result of a model's check can't be stored", e);
            return "Onsite couldn't store the result of the check.";
        }
    }

    /// Blocks while the model is taking the check.
    ///
    /// @return why its latest check got no result, as a sentence; otherwise empty
    String await(LlmEndpoint server) {
        return run(server).join();
    }

    /// Like [#await], but only for a few seconds.
    void awaitBriefly(LlmEndpoint server) {
        run(server).copy().completeOnTimeout("", WAIT_SECONDS, TimeUnit.SECONDS).join();
    }

    CheckView view(LlmEndpoint server, boolean needsYes, boolean lacksTools) {
        CompletableFuture<String> run = run(server);
        boolean running = !run.isDone(); // first, so that a result that arrives now isn't missed
        return new CheckView(result(server), running, run.getNow(""), needsYes, lacksTools);
    }

    private CompletableFuture<String> run(LlmEndpoint server) {
        return runs.getOrDefault(name(server), NOT_RUNNING);
    }

    /// People switch between models, so each keeps its result.
    private static String name(LlmEndpoint server) {
        return "check " + server.modelDigest();
    }
}
