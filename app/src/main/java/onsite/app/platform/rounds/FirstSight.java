package onsite.app.platform.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.mock.RoundResult;
import onsite.coach.readiness.MockResult.Outcome;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.interview.RoundType;
import onsite.rubrics.Retelling;

/// Decides whether a mock round is evidence for readiness, or only practice. It never changes a vote.
///
/// A familiar or easy exercise makes any round practice. What candidates do during a round can only void a
/// pass, or they could get rid of a round that's going badly.
public record FirstSight(Journal journal, MockRoundHistory history, RoundResults results) {
    /// Too short to read an unseen exercise, solve it, and explain it.
    private static final Duration RECITED_MAX = Duration.ofMinutes(4);
    private static final Duration PAUSED_MAX = Duration.ofMinutes(15);

    /// @param outcome empty if the round is no evidence
    /// @param note for its debrief; empty if the vote says it all
    public record Standing(Optional<Outcome> outcome, String note) {
        private static Standing counted(Outcome outcome, String note) {
            return new Standing(Optional.of(outcome), note.strip());
        }

        private static Standing practice(String reason) {
            return new Standing(
                    Optional.empty(),
                    reason + " That makes this round practice, so it doesn't count toward readiness.");
        }

        public boolean isPractice() {
            return outcome.isEmpty() && !note.isEmpty();
        }
    }

    /// @param round one that hasn't ended counts as abandoned
    public Standing of(RoundState round) {
        if (round.isRetry()) {
            return Standing.practice("You went back to a moment of an earlier round.");
        }
        List<RoundExerciseState> main = round.mainItems();
        List<String> familiar =
                main.stream().flatMap(item -> familiarity(round, item).stream()).toList();
        if (isHalf(familiar.size(), main)) {
            return Standing.practice(familiar.getFirst());
        }
        if (results.wasEasy(round)) {
            return Standing.practice("Most interviews ask harder problems.");
        }
        Optional<Outcome> outcome = outcome(round);
        if (outcome.isEmpty()) {
            return new Standing(outcome, "");
        }
        List<RoundExerciseState> retold = retold(round);
        String repeat = retold.isEmpty() ? "" : describeRepeat(retold.getFirst());
        if (outcome.get() == Outcome.UNFINISHED) {
            return round.interrupted()
                    ? new Standing(Optional.empty(), "That wasn't your fault, so it doesn't count toward readiness.")
                    : Standing.counted(Outcome.UNFINISHED, "On Progress, it still shows as a round you didn't pass.");
        }
        if (outcome.get() == Outcome.FAILED) {
            return Standing.counted(Outcome.FAILED, repeat);
        }
        if (isHalf(retold.stream().filter(main::contains).count(), main)) {
            return Standing.practice(repeat);
        }
        return unlikeAnInterview(round, outcome.get())
                .map(Standing::practice)
                .orElse(Standing.counted(outcome.get(), repeat));
    }

    private static boolean isHalf(long count, List<RoundExerciseState> items) {
        return count > 0 && 2 * count >= items.size();
    }

    private Optional<Outcome> outcome(RoundState round) {
        boolean needsVote = round.plan().binding() && !round.items().isEmpty();
        Optional<Outcome> unfinished = needsVote ? Optional.of(Outcome.UNFINISHED) : Optional.empty();
        if (!round.ended()) {
            return results.scorer().wasNeverEntered(round) ? Optional.empty() : unfinished;
        }
        RoundResult result = results.of(round);
        if (result.vote().isPresent()) {
            boolean passed =
                    result.vote().get().isForHiring() && result.lowerLevel().isEmpty();
            return Optional.of(passed ? Outcome.PASSED : Outcome.FAILED);
        }
        if (needsVote && result.awaitsReader()) {
            return Optional.of(result.measured().rulesOutYes() ? Outcome.FAILED : Outcome.UNREAD);
        }
        return unfinished;
    }

    /// How the candidate knew an exercise when the round began.
    private Optional<String> familiarity(RoundState round, RoundExerciseState item) {
        ExerciseId exercise = item.exercise();
        if (ExerciseRegistry.isPasted(exercise)) {
            return Optional.of("You brought this question yourself.");
        }
        if (item.plan().type() == RoundType.CODE_REVIEW && !exercise.is(ExerciseId.QUESTION) && !item.isProblem()) {
            return Optional.empty(); // each review draws other pull requests
        }
        Instant start = round.startedAt();
        String name = round.items().size() == 1 ? "this exercise" : "question " + (item.index() + 1);
        if (history.about(exercise).stream()
                .anyMatch(other -> other.startedAt().isBefore(start) && wasReached(other, exercise))) {
            return Optional.of("You had " + name + " in an earlier round.");
        }
        if (hasSeenHelp(exercise, start)) {
            return Optional.of("You'd already seen a hint or the solution for " + name + ".");
        }
        if (hasWorkedOn(item, start)) {
            return Optional.of("You'd worked on " + name + " before.");
        }
        String noun = exercise.is(ExerciseId.QUESTION) ? "question" : "problem";
        return round.plan().picked() ? Optional.of("You picked this " + noun + " yourself.") : Optional.empty();
    }

    /// A finished round's debrief shows all of its exercises.
    private boolean wasReached(RoundState round, ExerciseId exercise) {
        if (results.scorer().wasNeverEntered(round)) {
            return false;
        }
        return round.ended() || round.indexOf(exercise).orElseThrow() <= round.item();
    }

    private boolean hasSeenHelp(ExerciseId exercise, Instant start) {
        boolean hasReadDesign = exercise.is(ExerciseRegistry.SYSTEM_DESIGN)
                && journal.entries(LessonEntries.KIND)
                        .find(new ExerciseId(Lesson.WORKED, exercise.slug()).text())
                        .filter(opened -> opened.addedAt().isBefore(start))
                        .isPresent();
        return hasReadDesign
                || new HintLog(journal)
                        .steps(HintLog.name(exercise)).stream()
                                .anyMatch(step -> step.body().kind() != HintLog.Help.ASKED
                                        && step.at().isBefore(start));
    }

    private boolean hasWorkedOn(RoundExerciseState item, Instant start) {
        ExerciseId exercise = item.exercise();
        Stream<Instant> edited = Stream.of(Language.values())
                .<DraftKey>map(language -> item.isProblem()
                        ? new DraftKey.OfProblem(exercise.slug(), language)
                        : new DraftKey.OfExercise(exercise, language))
                .flatMap(editor -> journal.drafts().find(editor).stream())
                .flatMap(draft -> Stream.concat(
                        Stream.of(draft.at()),
                        journal.drafts().earlier(draft.editor()).stream().map(Draft.Earlier::at)));
        // People should prepare their stories.
        boolean sawAnswer = !isAboutExperience(item)
                && new PracticeEntryLog(journal)
                        .firstRated(exercise)
                        .filter(entry -> entry.at().isBefore(start))
                        .isPresent();
        boolean tookNotes = !isAboutExperience(item)
                && journal.entries(ExerciseNote.KIND)
                        .find(exercise.text())
                        .filter(note -> note.addedAt().isBefore(start))
                        .isPresent();
        return sawAnswer
                || tookNotes
                || results.scorer().submissions().wasSubmitted(exercise, start)
                || Stream.concat(new PracticeEntryLog(journal).listedAt(exercise).stream(), edited)
                        .anyMatch(start::isAfter);
    }

    private Optional<String> unlikeAnInterview(RoundState round, Outcome outcome) {
        List<RoundExerciseState> main = round.mainItems();

        if (outcome != Outcome.PASSED) {
            return Optional.empty();
        }
        Instant end = round.endedAt().orElseThrow();
        // A second round on the same exercise shows the solution in its debrief.
        if (history.anyBegan(round.startedAt(), end)) {
            return Optional.of("You started another round in the middle of this one.");
        }
        boolean recited = round.used(end).compareTo(RECITED_MAX) < 0
                || isHalf(
                        main.stream()
                                .filter(item -> wasSolvedAtOnce(round, item))
                                .count(),
                        main);
        if (recited) {
            return Optional.of("Your answer came so fast that you probably had it ready.");
        }
        if (main.stream().noneMatch(item -> item.room().isEmpty())) {
            return Optional.empty(); // these only pause before they begin, such as in the line for a shop
        }
        Duration paused = Duration.between(round.startedAt(), end).minus(round.used(end));
        return paused.compareTo(PAUSED_MAX) > 0
                ? Optional.of("You paused for over " + PAUSED_MAX.toMinutes() + " minutes.")
                : Optional.empty();
    }

    private boolean wasSolvedAtOnce(RoundState round, RoundExerciseState item) {
        return !results.scorer().difficulty(item).equals(Optional.of(Difficulty.EASY))
                && new WritingTime(journal)
                        .of(round, item)
                        .filter(time -> time.compareTo(RECITED_MAX) < 0)
                        .isPresent();
    }

    private static boolean isAboutExperience(RoundExerciseState item) {
        return InterviewSkillArea.of(item.plan().type()) == InterviewSkillArea.BEHAVIORAL;
    }

    /// The questions that got a story from an earlier round.
    private List<RoundExerciseState> retold(RoundState round) {
        List<RoundExerciseState> questions =
                round.items().stream().filter(FirstSight::isAboutExperience).toList();
        if (questions.isEmpty()) {
            return List.of();
        }
        // A story can count again once its first telling no longer does.
        Instant since = round.startedAt().minus(Duration.ofDays(RoundReadiness.DAYS_MAX));
        List<String> told = history.all().stream()
                .filter(other ->
                        other.startedAt().isAfter(since) && other.startedAt().isBefore(round.startedAt()))
                .flatMap(other -> other.items().stream()
                        .filter(FirstSight::isAboutExperience)
                        .map(item -> story(item)))
                .toList();
        return questions.stream()
                .filter(item -> Retelling.repeats(story(item), told))
                .toList();
    }

    /// The longest message about a question.
    private static String story(RoundExerciseState item) {
        return Stream.concat(item.answers().stream().map(RoundExerciseState.Asked::text), Stream.of(item.notes()))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    private static String describeRepeat(RoundExerciseState item) {
        return "You told this story in an earlier round: “" + Retelling.opening(story(item)) + "”";
    }
}
