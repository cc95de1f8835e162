package onsite.app.platform.answers;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.catalog.interview.InterviewContent;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// Finds an interview question in the content, or among those that one person pasted.
public record QuestionFinder(InterviewContent content, Journal journal) {

    private static final List<String> STORY_FOLLOW_UPS = List.of(
            "What did you do yourself, and what did others do?",
            "How did it turn out, and how do you know?",
            "What would you do differently today?");
    private static final List<String> STORY_POINTS = List.of(
            "One real situation that fits the question.",
            "What you did yourself, and why.",
            "The result, with a number if there is one, and what you learned.");
    private static final List<String> OPINION_FOLLOW_UPS = List.of(
            "What in your own experience led you to that?",
            "Can you give me an example?",
            "What doubts do you have about that?");
    private static final List<String> OPINION_POINTS = List.of(
            "A direct answer that's personal and true.",
            "A specific reason that wouldn't fit every candidate or every company.",
            "An honest view of the downsides.");
    private static final List<String> CLAIM_FOLLOW_UPS = List.of(
            "Which part of that was your own work?",
            "How did you measure the result?",
            "What else did you consider, and why didn't you choose it?",
            "What went wrong along the way?");
    private static final List<String> CLAIM_POINTS = List.of(
            "The problem, and why it mattered.",
            "Your own part, apart from the team's.",
            "Where each number comes from.",
            "An alternative that you rejected, and why.");

    /// Empty for any other kind of exercise.
    public Optional<Question> find(ExerciseId id) {
        if (!id.is(ExerciseId.QUESTION)) {
            return Optional.empty();
        }
        return Optional.ofNullable(content.questions().questions().get(id.slug()))
                .or(() -> pasted().stream()
                        .filter(each -> each.slug().equals(id.slug()))
                        .findFirst());
    }

    /// A pasted question as it was worded at a time, even if it was deleted since; empty if it was erased.
    public Optional<Question> pastedAt(Slug slug, Instant time) {
        return journal.entries(PastedQuestion.KIND).versionAt(slug.text(), time).map(pasted -> question(slug, pasted));
    }

    public List<Question> pasted() {
        return pasted(journal.entries(PastedQuestion.KIND).current());
    }

    /// Skips an entry whose id could be taken for a built-in question's, which an edited export may have.
    public static List<Question> pasted(List<JournalEntry<PastedQuestion>> entries) {
        return entries.stream()
                .filter(QuestionFinder::hasValidId)
                .map(entry -> question(new Slug(entry.id()), entry.body()))
                .toList();
    }

    public static boolean hasValidId(JournalEntry<PastedQuestion> entry) {
        return Slug.isSlug(entry.id()) && ExerciseRegistry.isPasted(ExerciseId.question(new Slug(entry.id())));
    }

    private static Question question(Slug slug, PastedQuestion pasted) {
        return switch (pasted.kind()) {
            case STORY ->
                new Question(
                        slug,
                        RoundType.BEHAVIORAL,
                        pasted.name(),
                        Difficulty.MEDIUM,
                        Question.PASTED,
                        pasted.text(),
                        Optional.empty(),
                        STORY_FOLLOW_UPS,
                        STORY_POINTS);
            case OPINION ->
                new Question(
                        slug,
                        RoundType.BEHAVIORAL,
                        pasted.name(),
                        Difficulty.MEDIUM,
                        Question.PASTED_OPINION,
                        pasted.text(),
                        Optional.empty(),
                        OPINION_FOLLOW_UPS,
                        OPINION_POINTS);
            case RESUME_LINE ->
                new Question(
                        slug,
                        RoundType.PROJECT,
                        pasted.name(),
                        Difficulty.MEDIUM,
                        Question.PASTED,
                        "Walk me through this line of your résumé: “" + pasted.text() + "”",
                        Optional.empty(),
                        CLAIM_FOLLOW_UPS,
                        CLAIM_POINTS);
        };
    }
}
