package onsite.app.platform.modelclient;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.text.RecordJson;
import onsite.rubrics.Finding;
import onsite.rubrics.InterviewerExam;

/// Gives a model the exam for a [ModelJob], and remembers the result. A result belongs to the address, the model's name
/// and the version of the exam. It expires, because a name can hide a new model.
public record ModelExams(LanguageModelStore store, Clock clock) {

    private static final Duration VALID = Duration.ofDays(30);
    private static final String PROGRESS = "exam progress";

    /// @param failure why the model failed, as sentences; empty if it passed
    public record Result(String examinee, Instant at, String failure) {
        public boolean passed() {
            return failure.isEmpty();
        }
    }

    /// @param findings for the first answers of an unfinished exam in grading
    record Progress(String examinee, Instant began, List<Map<String, Finding>> findings) {}

    /// Empty if the model hasn't taken this exam lately.
    public Optional<Result> result(LlmEndpoint server, ModelJob job) {
        return read(name(server, job), Result.class).filter(it -> isCurrent(it.examinee(), it.at(), server, job));
    }

    public boolean hasPassed(LlmEndpoint server, ModelJob job) {
        return result(server, job).filter(Result::passed).isPresent();
    }

    /// Gives the exam, unless the model has passed it. It stops as soon as the model can't pass.
    ///
    /// @return why the model failed, as sentences; empty if it passed
    public Optional<String> examine(LanguageModelClient model, ModelJob job) throws Unavailable {
        LlmEndpoint server = model.server();
        if (hasPassed(server, job)) {
            return Optional.empty();
        }
        Optional<String> failure = switch (job) {
            case TALKING -> give(InterviewerExam.TALKING, model);
            case NOTES -> give(InterviewerExam.NOTES, model);
            case GRADING -> examineGrading(model);
        };
        var result = new Result(examinee(server, job), clock.instant(), failure.orElse(""));
        store.values().setState(name(server, job), RecordJson.write(result));
        return failure;
    }

    private static Optional<String> give(InterviewerExam exam, LanguageModelClient model) throws Unavailable {
        return exam.give(model.inBackground(ReplyFormat.TURN), model.inBackground(ReplyFormat.JSON));
    }

    /// This part costs the most, so an interrupted one goes on where it stopped.
    private Optional<String> examineGrading(LanguageModelClient model) throws Unavailable {
        LlmEndpoint server = model.server();
        Progress before = read(PROGRESS, Progress.class)
                .filter(it -> isCurrent(it.examinee(), it.began(), server, ModelJob.GRADING))
                .orElse(new Progress(examinee(server, ModelJob.GRADING), clock.instant(), List.of()));
        Optional<String> failure = model.reader()
                .examine(
                        before.findings(),
                        findings -> store.values()
                                .setState(
                                        PROGRESS,
                                        RecordJson.write(new Progress(before.examinee(), before.began(), findings))));
        store.values().clearState(PROGRESS);
        return failure;
    }

    private boolean isCurrent(String examinee, Instant at, LlmEndpoint server, ModelJob job) {
        return examinee.equals(examinee(server, job)) && at.plus(VALID).isAfter(clock.instant());
    }

    private <T> Optional<T> read(String name, Class<T> type) {
        try {
            return store.values().state(name).map(json -> RecordJson.read(json, type));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// People switch between models, so each keeps its results.
    private static String name(LlmEndpoint server, ModelJob job) {
        return "exam " + job.id() + " " + server.modelDigest();
    }

    private static String examinee(LlmEndpoint server, ModelJob job) {
        return server.modelDigest() + " " + Integer.toHexString(job.examVersion());
    }
}
