package onsite.app.platform.store;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.career.negotiation.NegotiationEntries;
import onsite.app.career.negotiation.NegotiationEvent;
import onsite.app.career.offers.OfferEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.HintLog.Help;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.JournalEntryKind.Fields;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.app.study.plan.DailyTodoList;
import onsite.career.application.Application;
import onsite.career.application.ApplicationStage;
import onsite.career.application.EmailType;
import onsite.career.story.Story;
import onsite.career.story.StorySection;
import onsite.coach.memory.Rating;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.interview.Level;

/// A journal with something of every kind.
public final class FullJournal {
    public static final Instant NOON = Instant.parse("2026-03-02T12:00:00Z");
    private static final Slug TWO_SUM = new Slug("two-sum");
    static final DraftKey EDITOR = new DraftKey.OfProblem(TWO_SUM, Language.JAVA);

    private FullJournal() {}

    static Story story(String title) {
        return new Story(
                title,
                Map.of(StorySection.ACTION, "I “did”\nit.", StorySection.RESULT, "40% — 3 × faster"),
                "42",
                new TreeSet<>(List.of("ownership", "made-a-mistake")));
    }

    static StoredInterviewTarget target(int minutes, Instant at) {
        return new StoredInterviewTarget(
                Optional.of(new Slug("google")),
                Level.SENIOR,
                LocalDate.of(2026, 5, 25),
                minutes,
                new TreeSet<>(Set.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY)),
                new TreeSet<>(Set.of(LocalDate.of(2026, 4, 6))),
                new TreeSet<>(Set.of(Language.JAVA, Language.GO)),
                new TreeSet<>(Set.of("arrays", "hashing")),
                LocalDate.of(2026, 3, 2),
                at,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    /// @return the submission that it has
    public static SubmissionId fill(Store store, Journal journal, Random random) {
        SubmissionId id = SubmissionId.next(NOON, random);
        Submission submission = Submission.of(TWO_SUM, Language.JAVA, "class Solution {} // ü")
                .withStatedTime(Optional.of(ComplexityClass.LINEARITHMIC));
        store.submissions().accept(journal.person(), id, submission, new TestScope.All(), NOON);
        store.submissions().judged(id, Judgements.accepted(), NOON.plusSeconds(1));
        journal.drafts()
                .save(
                        EDITOR,
                        new Draft.Text("class", Optional.of(ComplexityClass.CUBIC)),
                        Draft.Origin.UNKNOWN,
                        0,
                        List.of(Draft.Text.of("first try")),
                        NOON);
        new HintLog(journal).record(TWO_SUM, Help.EDITORIAL, 0, NOON);
        var card = ExerciseId.card(new Slug("a-card"));
        new PracticeEntryLog(journal).add(PracticeEntry.rated(card, Rating.HARD, Duration.ofMillis(1_200), NOON));
        new PracticeEntryLog(journal)
                .add(new PracticeEntry(
                        id.text(),
                        ExerciseId.problem(TWO_SUM),
                        Optional.of(Rating.GOOD),
                        "Solved at once.",
                        Duration.ofMinutes(9),
                        NOON));
        new PracticeEntryLog(journal).correct(id, Rating.EASY, NOON.plusSeconds(3));
        SessionId session = SessionId.next(random);

        new MockEventLog(journal).append(session, RoundPlan.single(TWO_SUM, 45), NOON);
        new MockEventLog(journal).append(session, new MockEvent.Ended(OptionalInt.empty()), NOON);
        Application application = Application.to("A & Co", "SRE");
        new ApplicationStore(journal).add(id, application, Optional.of(EmailType.THANKS), NOON);
        new ApplicationStore(journal).add(id, application.at(ApplicationStage.SCREEN), Optional.empty(), NOON);
        new ApplicationStore(journal).date(id, NOON, LocalDate.of(2026, 2, 3), NOON);
        journal.entries(ApplicationEntries.SIGNATURE).put(new Text("Ada"), NOON);
        new SessionEventLog<>(journal, NegotiationEntries.KIND)
                .append(id, new TimedEvent<>(new NegotiationEvent.Begin("7", Map.of()), NOON));
        journal.entries(OfferEntries.OFFER).put(id.text(), new Fields(Map.of("company", "A & Co")), NOON);
        journal.entries(OfferEntries.WISHES).put(new Fields(Map.of("limit", "100K")), NOON);
        journal.entries(StoryEntries.KIND).put("a", story("Deadlock"), NOON);
        journal.entries(StoredInterviewTarget.KIND).put(target(180, NOON), NOON);
        var maze = new CustomExercise("maze", "Maze", "", "graphs", Difficulty.HARD, 50, NOON);
        journal.entries(CustomExercise.KIND).put("maze", maze, NOON);
        journal.entries(ApplicationEntries.WIN).put(id.text(), new Text("I slept well"), NOON);
        journal.entries(ApplicationEntries.WIN).remove(id.text(), NOON.plusSeconds(2));
        var step = new DailyTodoList.Step("mock", "Mock round", "/mocks", List.of(), 60, false);
        journal.entries(DailyTodoList.KIND).put("2026-03-02", new DailyTodoList(List.of(step), Instant.EPOCH), NOON);
        return id;
    }
}
