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
    private static final String PROFILE = "profile ";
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

    public InterviewerTurns turns() {
        return turns;
    }

    ModelChecks checks() {
        return checks;
    }

    public CheckView check(LlmEndpoint server) {
        return checks.view(server, needsYes(server), profile(server).lacksTools());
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
        return model.with(meter, profile(model.server()), learned -> save(model.server(), learned));
    }

    ModelProfile profile(LlmEndpoint server) {
        ModelProfile unknown = ModelProfile.of(ServerKind.at(server.address()));
        try {
            return store.values()
                    .state(PROFILE + server.modelDigest())
                    .map(json -> RecordJson.read(json, ModelProfile.class))
                    .orElse(unknown);
        } catch (IllegalArgumentException _) {
            return unknown;
        }
    }

    private void save(LlmEndpoint server, ModelProfile profile) {
        store.values().setState(PROFILE + server.modelDigest(), RecordJson.write(profile));
    }

    /// Has the model take the [SampleTurn], and finds out anew what it can do. Blocks until it has replied.
    public ConnectionTest test() {
        try {
            Optional<LanguageModelClient> model = settings.get();
            return model.isEmpty() ? ConnectionTest.NONE : test(model.get());
        } catch (Unavailable e) {
            return new ConnectionTest(false, e.sentence());
        }
    }

    private ConnectionTest test(LanguageModelClient model) throws Unavailable {
        String name = model.server().model();
        if (SampleTurn.callsTool(model)) {
            save(model.server(), model.profile());
            String condition = checks.hasPassed(model.server()) ? "" : " once it has passed the check";
            return new ConnectionTest(
                    true, "It works: " + name + " calls tools, so it can interview" + condition + ".");
        }
        boolean writesJson = SampleTurn.writesJson(model);
        save(model.server(), model.profile().withoutTools());
        return new ConnectionTest(
                writesJson,
                writesJson
                        ? "It works for debriefs and the tutor, but " + name
                                + " didn't call a tool, so it can't interview."
                        : name
                                + " replied, but it didn't call a tool or write the JSON that the tutor needs, so choose a more capable model.");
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
