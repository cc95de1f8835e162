package onsite.app.interview.feedback;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.BackgroundRequests;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.Journal;
import onsite.debrief.CoachLine;
import onsite.debrief.Debrief;
import onsite.debrief.DebriefRequest;
import onsite.debrief.Reader;

/// Has the model in Setup write debriefs and answer as the coach, in the background. Thread-safe.
public final class ModelFeedback {

    /// How often a page gets more of a reply.
    private static final Duration PREVIEW_PAUSE = Duration.ofMillis(400);

    private final FeedbackService feedback;
    private final BackgroundRequests jobs;

    /// The text so far of each running job.
    private final Map<BackgroundRequests.Key, Supplier<String>> previews = new ConcurrentHashMap<>();

    /// What the model is asked for.
    enum Job {
        DEBRIEF,
        COACH
    }

    /// @param preview Markdown, with its quotes checked; may be empty
    /// @param error why the last job failed, as a sentence; may be empty
    public record Progress(boolean running, String preview, String error) {}

    private interface Work {
        /// @return what to store
        Runnable run(Consumer<Supplier<String>> preview) throws Unavailable, DebriefRequest.Unusable;
    }

    public ModelFeedback(FeedbackService feedback, BackgroundRequests jobs) {
        this.feedback = feedback;
        this.jobs = jobs;
    }

    public FeedbackService feedback() {
        return feedback;
    }

    private static BackgroundRequests.Key key(UserContext user, String subject, Job job) {
        return new BackgroundRequests.Key(user.person(), subject + "#" + job);
    }

    Progress progress(UserContext user, String subject, Job job) {
        var key = key(user, subject, job);
        boolean running = jobs.isRunning(key); // first, so that a job that ends now isn't missed
        return new Progress(running, previews.getOrDefault(key, () -> "").get(), jobs.error(key, ""));
    }

    /// Waits a moment for more of the reply.
    Progress await(UserContext user, String subject, Job job) {
        jobs.await(key(user, subject, job), PREVIEW_PAUSE);
        return progress(user, subject, job);
    }

    /// For a round that ended after the candidate agreed to automatic debriefs. A request that failed isn't repeated.
    public void startIfDue(UserContext user, Subject subject, Instant ended) {
        ModelAccess access = feedback.app().model(user);
        boolean agreed =
                access.automaticSince().filter(since -> !ended.isBefore(since)).isPresent();
        if (agreed
                && subject.waiting().isEmpty()
                && subject.round().hasWork()
                && subject.debrief(user.journal()).isEmpty()) {
            var key = key(user, subject.key(), Job.DEBRIEF);
            access.client(subject.key())
                    .ifPresent(model -> jobs.startOnce(key, "", () -> run(user, key, debrief(user, subject, model))));
        }
    }

    void startDebrief(UserContext user, Subject subject, LanguageModelClient model) {
        var key = key(user, subject.key(), Job.DEBRIEF);
        jobs.start(key, "", () -> run(user, key, debrief(user, subject, model)));
    }

    /// Answers the last line of the stored conversation.
    void startCoach(UserContext user, Subject subject, Debrief debrief, LanguageModelClient model) {
        var key = key(user, subject.key(), Job.COACH);
        var store = new DebriefStore(user.journal());
        jobs.start(
                key,
                "",
                () -> run(user, key, preview -> {
                    List<CoachLine> added = feedback.coach(user, subject, debrief, remembers(user))
                            .answer(
                                    store.conversation(subject.key()),
                                    model::stream,
                                    text -> preview.accept(() -> text));
                    return () -> store.add(subject.key(), added, feedback.app().now());
                }));
    }

    /// Only the yes to automatic debriefs covers earlier ones.
    private boolean remembers(UserContext user) {
        return feedback.app().model(user).automaticSince().isPresent();
    }

    private Work debrief(UserContext user, Subject subject, LanguageModelClient model) {
        return preview -> {
            if (!FeedbackService.isOpen(user, subject)) {
                return () -> {};
            }
            boolean canGrade = feedback.app().model(user).canGrade(model);
            DebriefRequest request = feedback.request(user, subject, remembers(user));
            String reply = model.stream(request.text(), soFar -> preview.accept(() -> request.preview(soFar)));
            Debrief debrief = request.read(
                    reply, new Reader(Reader.Delivery.SERVER, model.server().model()), canGrade);
            return () -> feedback.store(user, subject, debrief);
        };
    }

    /// @return why it failed, as a sentence; empty if it didn't
    private String run(UserContext user, BackgroundRequests.Key key, Work work) {
        Journal journal = user.journal();
        List<Long> erased = erased(journal);
        try {
            Runnable store = work.run(preview -> previews.put(key, preview));
            return journal.store().callInTransaction(user.person(), () -> {
                if (!erased.equals(erased(journal))) {
                    return "Onsite left out the reply, because it might repeat something that you just erased.";
                }
                store.run();
                return "";
            });
        } catch (Unavailable e) {
            return e.sentence();
        } catch (DebriefRequest.Unusable e) {
            return e.sentence();
        } finally {
            previews.remove(key);
        }
    }

    /// Changes when anything is erased, or a transcript is deleted.
    private static List<Long> erased(Journal journal) {
        return List.of(journal.erasures().newest(), new TranscriptStore(journal).newestDeletion());
    }
}
