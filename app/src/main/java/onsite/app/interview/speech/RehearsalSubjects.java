package onsite.app.interview.speech;

import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.exercise.ExerciseId;
import onsite.localmodels.speech.Utterance;

/// Offers the transcript of a rehearsed story or question to a reader. Each try has its own debrief, under an id such
/// as `question:led-a-project:1798761600000`.
public record RehearsalSubjects(AppContext app) implements SubjectSource {
    private static final String KIND = "rehearsal";

    @Override
    public String kind() {
        return KIND;
    }

    static String key(String subject, Transcript told) {
        return KIND + "/" + subject + ":" + told.began().toEpochMilli();
    }

    @Override
    public Optional<Subject> find(UserContext user, String id) {
        String subject = id.replaceFirst(":\\d+$", "");
        return RecordedSessionLoader.exercise(subject).stream()
                .flatMap(_ -> new TranscriptStore(user.journal()).of(subject).stream())
                .filter(told -> key(subject, told).equals(KIND + "/" + id))
                .findFirst()
                .flatMap(told -> of(user, subject, told));
    }

    /// Empty for a round, and until the transcript has words.
    Optional<Subject> of(UserContext user, String subject, Transcript told) {
        var loader = new RecordedSessionLoader(app, user);
        String said = told.speech().sentences().stream().map(Utterance::text).collect(Collectors.joining(" "));
        if (said.isBlank()) {
            return Optional.empty();
        }
        return RecordedSessionLoader.exercise(subject)
                .flatMap(id -> id.is(ExerciseId.QUESTION)
                        ? loader.question(id)
                                .map(question -> QuestionAnswers.round(app.interview(), question, said, user.level()))
                        : loader.story(id).map(story -> StoryAnswers.round(app.interview(), story, said, user.level())))
                .map(round -> new Subject(
                        key(subject, told),
                        loader.name(subject),
                        TranscriptPages.address(subject, "", told),
                        round,
                        false));
    }
}
