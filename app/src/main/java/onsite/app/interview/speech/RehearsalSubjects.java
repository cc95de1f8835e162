package onsite.app.interview.speech;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.answers.SubjectSource;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Question;
import onsite.localmodels.speech.Utterance;
import onsite.rubrics.Answer;
import onsite.rubrics.Exchange;

/// Offers the transcript of a rehearsed story or question to a reader. Each try has its own reading, under an id such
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
                        ? loader.question(id).map(this::answer)
                        : loader.story(id).map(story -> StoryAnswers.of(app.interview(), story, "")))
                .map(answer -> new Subject(
                        key(subject, told),
                        loader.name(subject),
                        TranscriptPages.address(subject, "", told),
                        user.level(),
                        List.of(answer.withSpoken(said)),
                        false));
    }

    private Answer answer(Question question) {
        return QuestionAnswers.of(app.interview(), question, List.of(new Exchange(question.asks(), "")));
    }
}
