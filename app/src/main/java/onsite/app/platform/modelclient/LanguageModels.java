package onsite.app.platform.modelclient;

import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.RecordJson;

/// This server's language model: one person's own, or the one that a group shares. Thread-safe.
public final class LanguageModels {

    /// Enough for several rounds with their debriefs.
    private static final int USUAL_DAILY_LIMIT = 200;

    private static final String DAILY_LIMIT = "daily limit";
    private static final String ALLOWED = "allowed server";

    private final LanguageModelSettings settings;
    private final LanguageModelStore store;
    private final Clock clock;
    private final ModelChecks checks;
    private final InterviewerTurns turns = new InterviewerTurns();
    private volatile String latestFailure = "";

    public LanguageModels(LanguageModelSettings settings, Store store, Clock clock) {
        this.settings = settings;
        this.store = new LanguageModelStore(store);
        this.clock = clock;
        checks = new ModelChecks(this.store, clock);
    }

    public LanguageModelSettings settings() {
        return settings;
    }

    public RecognizerSettings recognizer() {
        return new RecognizerSettings(
                settings.file().resolveSibling("speech-recognizer.properties"), !settings.isShared());
    }

    public LanguageModelStore store() {
        return store;
    }

    InterviewerTurns turns() {
        return turns;
    }

    ModelChecks checks() {
        return checks;
    }

    public CheckView check(LlmEndpoint server) {
        return checks.view(server, needsYes(server));
    }

    /// Starts the check in the background, unless the model already has a result, or still [#needsYes].
    public void checkIfNew() {
        modelToCheck().ifPresent(checks::startIfNew);
    }

    Optional<LanguageModelClient> modelToCheck() {
        return forHost().filter(model -> !needsYes(model.server()));
    }

    public ModelAccess of(PersonId person) {
        return new ModelAccess(this, person);
    }

    public LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), ZoneId.systemDefault());
    }

    /// For whoever runs the server: it needs no consent or pass, and counts nothing.
    public Optional<LanguageModelClient> forHost() {
        return settings.get().map(model -> metered(model, Meter.NONE));
    }

    LanguageModelClient metered(LanguageModelClient model, Meter meter) {
        String name = dialectName(model);
        return model.with(
                new DialectMemory(
                        knownDialect(name), learned -> store.values().setState(name, RecordJson.write(learned))),
                meter);
    }

    private static String dialectName(LanguageModelClient model) {
        return "dialect " + model.server().modelDigest();
    }

    private Dialect knownDialect(String name) {
        try {
            return store.values()
                    .state(name)
                    .map(json -> RecordJson.read(json, Dialect.class))
                    .orElse(Dialect.FIRST);
        } catch (IllegalArgumentException _) {
            return Dialect.FIRST;
        }
    }

    /// Sends one request, and finds out anew what the server accepts. Blocks until it has replied.
    public ConnectionTest test() {
        Optional<LanguageModelClient> model = settings.get();
        if (model.isEmpty()) {
            return ConnectionTest.NONE;
        }
        store.values().clearState(dialectName(model.get()));
        try {
            metered(model.get(), Meter.NONE).test(ModelTurns.sample().text());
            return new ConnectionTest(true, "It works: " + model.get().server().model() + " replied.");
        } catch (Unavailable e) {
            return new ConnectionTest(false, e.sentence());
        }
    }

    /// Whether one person's server passes requests on to another host, and they haven't agreed to that. Choosing the
    /// model isn't enough, because its address looks local. Members of a group agree to every model.
    public boolean needsYes(LlmEndpoint server) {
        return !settings.isShared()
                && server.isPassedOn()
                && !store.values().state(ALLOWED).equals(Optional.of(server.serverDigest()));
    }

    /// @param server the [LlmEndpoint#serverDigest] that the question named
    public void allow(String server) {
        store.values().setState(ALLOWED, server);
    }

    /// Forgets the model, its key and the yes to it.
    public void turnOff() {
        settings.turnOff();
        store.values().clearState(ALLOWED);
    }

    /// Requests for each member of a group.
    public int dailyLimit() {
        return store.values().state(DAILY_LIMIT).map(Integer::valueOf).orElse(USUAL_DAILY_LIMIT);
    }

    public void setDailyLimit(int requests) {
        store.values().setState(DAILY_LIMIT, String.valueOf(requests));
    }

    /// Why a member's request last failed on this server, as a sentence; may be empty. It can name the address, so it's
    /// only kept in memory.
    public String latestFailure() {
        return latestFailure;
    }

    void noteFailure(String sentence) {
        latestFailure = sentence;
    }
}
