package onsite.app.exercises.questions;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.ReplyFormat;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.store.PersonId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has a model pick the claims of a résumé in the background, and saves them. The résumé itself is only ever in
/// memory. Thread-safe.
final class ClaimPicker {

    private static final Logger log = LoggerFactory.getLogger(ClaimPicker.class);
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);
    private static final Duration KEPT_MAX = Duration.ofHours(1);

    sealed interface State {}

    record Running() implements State {}

    /// @param ids of the saved lines
    record Picked(List<String> ids) implements State {}

    /// @param resume so that the candidate can try again
    record Failed(String sentence, String resume) implements State {}

    /// @param erasures the person's [ErasureLog#newest] when it began
    private record Job(CompletableFuture<State> state, long erasures) {}

    private final AppContext app;
    private final Map<PersonId, Job> jobs = new ConcurrentHashMap<>();

    ClaimPicker(AppContext app) {
        this.app = app;
    }

    /// Empty if the person has sent nothing lately, or has erased something since.
    Optional<State> state(UserContext user) {
        return Optional.ofNullable(jobs.get(user.person()))
                .filter(job -> job.erasures() == user.journal().erasures().newest())
                .map(job -> job.state().getNow(new Running()));
    }

    /// Returns false, and does nothing, while the person's last request is running.
    boolean start(UserContext user, LanguageModelClient model, String resume) {
        PersonId person = user.person();
        var job = new Job(new CompletableFuture<>(), user.journal().erasures().newest());
        Job current = jobs.merge(person, job, (earlier, next) -> earlier.state().isDone() ? next : earlier);
        if (!job.equals(current)) {
            return false;
        }
        Thread.startVirtualThread(() -> {
            job.state().complete(pick(user, model, resume));
            CompletableFuture.delayedExecutor(KEPT_MAX.toMinutes(), TimeUnit.MINUTES)
                    .execute(() -> jobs.remove(person, job));
        });
        return true;
    }

    private State pick(UserContext user, LanguageModelClient model, String resume) {
        var request = new ClaimRequest(resume);
        try {
            List<String> claims =
                    request.claimsIn(model.inBackground(ReplyFormat.JSON).reply(List.of(request.text())));
            if (claims.isEmpty()) {
                return new Failed(model.server().model() + " didn't quote any line of your résumé.", resume);
            }
            var store = new PastedQuestionStore(app, user);
            List<String> ids = claims.stream()
                    .flatMap(claim -> store.add(new PastedQuestion(PastedQuestion.Kind.RESUME_LINE, claim)).stream())
                    .toList();
            return ids.isEmpty() ? new Failed(PastedQuestionStore.FULL, resume) : new Picked(ids);
        } catch (LanguageModelClient.Unavailable e) {
            return new Failed(e.sentence(), resume);
        } catch (RuntimeException e) {
            log.warn("can't save the lines of a résumé", e);
            return new Failed("Onsite couldn't save the lines.", resume);
        }
    }

    /// Waits until the person's request is done, but only for a few seconds.
    void await(UserContext user) {
        Job job = jobs.get(user.person());
        if (job != null) {
            job.state()
                    .copy()
                    .completeOnTimeout(new Running(), WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
