package onsite.app.platform.modelclient;

import java.time.Instant;
import java.util.Optional;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.store.PersonId;
import onsite.catalog.file.Sha256Builder;
import onsite.exercise.text.HumanFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The language model as one person may use it. A member of a group has to agree first, and has a daily limit.
public record ModelAccess(LanguageModels models, PersonId person) {

    private static final Logger log = LoggerFactory.getLogger(ModelAccess.class);

    private boolean isShared() {
        return models.settings().isShared();
    }

    private Optional<LanguageModelClient> allowed() {
        return models.settings()
                .get()
                .filter(model ->
                        !isShared() || consent(model.server().serverDigest()).orElse(false));
    }

    private Optional<Boolean> consent(String server) {
        return models.store().consent(person, server);
    }

    /// Empty if there's no model, or the person hasn't agreed to it.
    public Optional<LlmEndpoint> server() {
        return allowed().map(LanguageModelClient::server);
    }

    /// Whether the model has passed the check, which lets it interview and grade. Never waits for one.
    public boolean hasPassed() {
        return server().filter(models.checks()::hasPassed).isPresent();
    }

    /// Whether the model's grades count. Blocks while it takes the check. One person's model takes it now if it has no
    /// result. A group's has to pass the administrator's, or members could retry until it gets lucky.
    ///
    /// @param model from [#client]; a check that starts here counts toward its subject
    /// @throws Unavailable if one person's model didn't reply to the check
    public boolean canGrade(LanguageModelClient model) throws Unavailable {
        ModelChecks checks = models.checks();
        if (!isShared()) {
            checks.startIfNew(model);
        }
        String trouble = checks.await(model.server());
        Optional<Boolean> result = checks.result(model.server());
        if (result.isEmpty() && !isShared() && !trouble.isEmpty()) {
            throw new Unavailable(trouble);
        }
        return result.orElse(false);
    }

    /// For work that needs no pass, such as advice, or replies that Onsite verifies itself.
    ///
    /// @param subject what its requests count toward, such as `round/ID`
    public Optional<LanguageModelClient> client(String subject) {
        return allowed()
                .map(model -> models.metered(
                        model, new Account(subject, Optional.of(model.server()).filter(models::needsYes))));
    }

    /// Like [#client], for a page that gets its own yes to the [LlmEndpoint#serverDigest] before it sends anything.
    public Optional<LanguageModelClient> clientAfterYes(String subject) {
        return allowed().map(model -> models.metered(model, new Account(subject, Optional.empty())));
    }

    public Optional<LanguageModelClient> interviewer(String subject) {
        return interviewerName().flatMap(_ -> client(subject));
    }

    /// Since when the person's rounds and earlier debriefs go to the model without a click; empty unless they've agreed
    /// to that for its server.
    public Optional<Instant> automaticSince() {
        return server().flatMap(server -> models.store().feedbackConsent(person, automaticKey(server)));
    }

    public void startAutomatic(LlmEndpoint server, Instant now) {
        models.store().setFeedbackConsent(person, automaticKey(server), now);
    }

    /// Names what the consent covers, so that a yes to an older, narrower question doesn't count.
    private static String automaticKey(LlmEndpoint server) {
        return new Sha256Builder()
                .add("rounds and earlier debriefs")
                .add(server.consentAddress())
                .hex();
    }

    public void stopAutomatic() {
        models.store().clearFeedbackConsent(person);
    }

    /// Empty if rounds are guided.
    public Optional<String> interviewerName() {
        return server().filter(server -> obstacle(server).isEmpty()).map(LlmEndpoint::model);
    }

    /// Why rounds are guided although the person has a model, as a sentence; otherwise empty.
    public Optional<String> whyGuided() {
        return server().flatMap(server -> obstacle(server)
                .map(reason -> "This is a guided round, because " + server.model() + " " + reason + "."));
    }

    /// What keeps the model from interviewing. One that was never tested for tools may try.
    private Optional<String> obstacle(LlmEndpoint server) {
        if (models.profile(server).lacksTools()) {
            return Optional.of("doesn't call tools");
        }
        return models.checks().hasPassed(server) ? Optional.empty() : Optional.of("hasn't passed the check");
    }

    /// What to tell the person before a round.
    ///
    /// @param isAsked whether they came to see or change their answer
    public ModelOffer offer(boolean isAsked) {
        Optional<LlmEndpoint> server = models.settings().get().map(LanguageModelClient::server);
        if (server.isEmpty()) {
            return isShared() || consent("").isPresent() ? new ModelOffer.None() : new ModelOffer.Connect();
        }
        Optional<Boolean> answer = consent(server.get().serverDigest());
        if (isShared()) {
            return answer.isEmpty() || isAsked
                    ? new ModelOffer.Consent(server.get(), answer.orElse(false), models.dailyLimit())
                    : new ModelOffer.None();
        }
        Optional<Boolean> result = models.checks().result(server.get());
        return !result.orElse(false) && answer.isEmpty()
                ? new ModelOffer.Check(server.get(), result.isPresent())
                : new ModelOffer.None();
    }

    /// @param server the [LlmEndpoint#serverDigest] that the offer named; empty if it named none
    public void answer(String server, boolean agrees) {
        models.store().setConsent(person, server, agrees);
    }

    private final class Account implements Meter {
        private final String subject;
        private final Optional<LlmEndpoint> withoutYes;

        Account(String subject, Optional<LlmEndpoint> withoutYes) {
            this.subject = subject;
            this.withoutYes = withoutYes;
        }

        @Override
        public void admit() throws Unavailable {
            if (withoutYes.isPresent()) {
                throw new Unavailable(withoutYes.get().model() + " runs on "
                        + withoutYes.get().recipient() + ", so Onsite sends it nothing until you allow that in Setup.");
            }
            long limit = isShared() ? models.dailyLimit() : Long.MAX_VALUE;
            if (!models.store().admit(person, models.today(), subject, limit)) {
                throw new Unavailable("You've used today's " + HumanFormat.count(limit, "request")
                        + " to your group's model. You'll get more tomorrow.");
            }
        }

        @Override
        public void count(TokenUsage usage) {
            models.store().add(person, models.today(), subject, usage);
        }

        /// A member can't fix the host's key, and mustn't see the provider's words about it.
        @Override
        public Unavailable report(Unavailable failure) {
            if (!isShared()) {
                return failure;
            }
            // A provider's own words may quote the request.
            String reason = ProviderErrors.withoutQuote(failure.sentence());
            log.warn("the group's language model failed: {}", reason);
            models.noteFailure(reason);
            return new Unavailable(
                    "Your group's model didn't reply. If that keeps happening, tell whoever runs this server.");
        }
    }
}
