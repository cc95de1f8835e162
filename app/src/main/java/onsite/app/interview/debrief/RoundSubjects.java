package onsite.app.interview.debrief;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.interview.mock.HeardView;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.RoomAnswerSource;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.answers.SubjectSource;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SessionId;
import onsite.exercise.interview.Level;
import onsite.rubrics.Answer;
import onsite.rubrics.Retelling;

/// Collects the words of a finished round for a reader.
///
/// @param rooms for the interviews that run on their own pages
/// @param spoken the transcript of what the candidate said aloud during an item; may be empty
public record RoundSubjects(MockContext mocks, List<RoomAnswerSource> rooms, Speech spoken) implements SubjectSource {
    public interface Speech {
        String during(UserContext user, RoundState round, RoundExerciseState item);
    }

    @Override
    public String kind() {
        return RoundState.SUBJECT;
    }

    @Override
    public Optional<Subject> find(UserContext user, String id) {
        MockUserContext mock = mocks.user(user);
        return SessionId.of(id)
                .flatMap(mock.sessions()::round)
                .filter(round -> round.ended()
                        && round.plan().reader()
                        && !round.isRetry()
                        && !round.plan().isAssessment())
                .map(round -> new Subject(
                                round.subject(),
                                RoundDebrief.of(mock, round).subject(),
                                round.address(),
                                level(mock, round),
                                Retelling.removedFrom(round.gradedItems().stream()
                                        .flatMap(item -> answers(mock, round, item))
                                        .toList()),
                                false)
                        .withHeard(heard(mock, round))
                        .advised(advisedAt(user, round)))
                .filter(subject -> !subject.answers().isEmpty());
    }

    /// A round whose strong answers don't wait keeps its follow-up questions.
    private static Optional<Instant> advisedAt(UserContext user, RoundState round) {
        return user.journal()
                .entries(RoundEntries.ADVICE)
                .find(round.id().text())
                .filter(_ -> round.plan().binding())
                .map(JournalEntry::addedAt);
    }

    /// Only the notes that count.
    private List<Subject.Heard> heard(MockUserContext mock, RoundState round) {
        List<Subject.Heard> notes = new ArrayList<>();
        for (RoundExerciseState item : round.gradedItems()) {
            HeardView.of(mock, round, item).rows().stream()
                    .filter(row -> row.entry().noted().counts())
                    .forEach(row -> notes.add(new Subject.Heard(row.heading(), row.quote())));
            rooms.forEach(room -> notes.addAll(room.heard(mock.user(), item)));
        }
        return notes;
    }

    /// An interview on its own page has its own level, which may differ from the candidate's target.
    private Level level(MockUserContext mock, RoundState round) {
        return round.items().stream()
                .flatMap(item -> rooms.stream().flatMap(room -> room.level(mock.user(), item).stream()))
                .findFirst()
                .orElseGet(() -> mock.level(round));
    }

    private Stream<Answer> answers(MockUserContext mock, RoundState round, RoundExerciseState item) {
        String aloud = spoken.during(mock.user(), round, item);
        return Stream.concat(
                        new RoundExerciseAnswer(mock, round, item).answers().stream(),
                        rooms.stream().flatMap(room -> room.answers(mock.user(), item).stream()))
                .map(answer -> answer.withSpoken(aloud));
    }
}
