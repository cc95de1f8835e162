package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.session.ScoreRow;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.advice.Advice;
import onsite.migrations.advice.Coaching;
import onsite.migrations.advice.Debrief;
import onsite.migrations.advice.Reading;
import onsite.migrations.advice.ReadingWeaknesses;
import onsite.migrations.advice.Timeline.Moment;
import onsite.migrations.advice.Weakness;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;

/// Stores the advice, the feedback and the grades of a finished round as an entry of the kind `debrief`.
final class RoundDebrief {
    private final FinishedRound finished;
    private final OldRound round;
    private final Optional<OldResult.Kept> kept;
    private final Optional<RoundResult> result;
    private final Optional<Reading> reading;
    private final Optional<Coaching> coaching;

    /// @param kept empty if the round's result was never stored
    RoundDebrief(FinishedRound finished, Optional<OldResult.Kept> kept) {
        this.finished = finished;
        this.kept = kept;
        round = finished.round();
        result = kept.map(OldResult.Kept::result);
        reading = finished.reading();
        coaching = finished.current("coaching", round.id(), Coaching.class);
    }

    /// @return whether the round has anything to show
    boolean store() {
        // An assessment and a round with a friend showed no advice. A flaw in it mustn't cost the grade or the answers.
        boolean advises = !round.isAssessment() && !round.isShared();
        List<Weakness> found = advises
                ? Database.attempt(() -> new RoundWeaknesses(finished, result, reading).all())
                        .orElse(List.of())
                : List.of();
        List<Weakness> priorities = Coaching.priorities(found, coaching);
        Optional<Grade> grade = result.filter(it -> it.wasGraded(round)).flatMap(RoundResult::vote);
        String text = text(priorities, advises);
        if (text.isEmpty() && grade.isEmpty()) {
            return false;
        }
        Optional<Reading.Reader> reader = reading.flatMap(Reading::reader)
                .or(() -> Optional.of(new Reading.Reader("friend", ""))
                        .filter(_ -> !round.grades().isEmpty() && grade.isPresent()))
                .or(() -> coaching.map(Coaching::author));
        Level role = reading.map(Reading::level).orElseGet(finished::level);
        Optional<Level> level = result.flatMap(it -> it.wordsVote().lowerLevel());
        new Debrief(grade, role, level, text, habits(priorities), Map.of(), reader, "")
                .store(finished.journal(), finished.subject(), lastChange());
        return true;
    }

    private List<String> habits(List<Weakness> priorities) {
        return finished.journal()
                .current("advice", round.id())
                .map(given -> given.body().path("habits").valueStream().map(JsonNode::asText))
                .orElseGet(() -> priorities.stream().map(Weakness::habit))
                .distinct()
                .toList();
    }

    /// So two copies only get the same time if they had the same entries.
    private Instant lastChange() {
        Journal journal = finished.journal();
        Stream<Journal.Entry> entries = Stream.of(
                        journal.entries("reading", finished.subject()),
                        journal.entries("coaching", round.id()),
                        journal.entries("advice", round.id()),
                        journal.entries("session", round.id()),
                        journal.entriesLike("self-review", finished.subject() + "/%"))
                .flatMap(List::stream);
        return entries.map(Journal.Entry::at).max(Comparator.naturalOrder()).orElseThrow();
    }

    private String text(List<Weakness> priorities, boolean advises) {
        var advice = new Advice();
        coaching.ifPresent(advice::impression);
        advice.toWorkOn(priorities, this::when);
        if (advises
                && !round.isRetry()
                && result.flatMap(RoundResult::vote).filter(Grade::isForHiring).isPresent()) {
            advice.section(
                    "For the next level",
                    List.of(reading.flatMap(ReadingWeaknesses::nextLevel)
                            .orElse(priorities.isEmpty() ? nextLevel() : "")));
        }
        for (Coaching.Rewrite story : coaching.map(Coaching::rewrites).orElse(List.of())) {
            advice.tightened(round.items().size() > 1 ? "Question " + (story.item() + 1) : "Your story", story);
        }
        reading.ifPresent(advice::feedback);
        List<String> friends = new ArrayList<>(List.of(round.remark()));
        kept.map(OldResult.Kept::gradeRows)
                .orElseGet(() -> OldResult.describe(round, round.grades()))
                .forEach(row -> friends.add(describe(row)));
        advice.section("Your interviewer's grades", friends);
        List<String> own = new ArrayList<>();
        round.guess().ifPresent(guess -> own.add("You guessed " + lower(guess) + "."));
        if (!round.ownGrades().isEmpty()) {
            own.add("Your own grade: " + lower(RoundScore.vote(round.ownGrades().values())) + ".");
            OldResult.describe(round, round.ownGrades()).forEach(row -> own.add(describe(row)));
        }
        advice.section("How you saw it", own);
        return advice.markdown();
    }

    private static String describe(ScoreRow row) {
        return row.name() + ": " + row.value() + ". " + row.measured();
    }

    private static String lower(Grade grade) {
        return grade.label().toLowerCase(Locale.ROOT);
    }

    private String when(Moment moment) {
        if (moment.at().isAfter(finished.ended())) {
            return "After the round";
        }
        String clock = HumanFormat.clock(moment.clock());
        return round.items().size() > 1 ? "Question " + (moment.item() + 1) + ", at " + clock : "At " + clock;
    }

    private String nextLevel() {
        return switch (round.type()) {
            case CODING, CODE_REVIEW, DEBUGGING, INTEGRATION, ASSISTED, LEVELS ->
                "Do the same on a hard problem, with ten minutes to spare. Then, without being asked, say what would"
                        + " change in production: larger data, several threads, bad input.";
            case DESIGN ->
                "Lead the interview yourself. Name the hardest part before you're asked, and say how you'd roll the"
                        + " system out, watch it, and change it in a year.";
            case OBJECT_DESIGN ->
                "Name the next likely requirement before the interviewer does, and show where it would go.";
            case BEHAVIORAL, PROJECT, CROSS_FUNCTIONAL ->
                "Have a second story of this size ready for the same question, and one in which you were wrong.";
            case DOMAIN ->
                "Bring up the hard parts before you're asked: what happens at a thousand times the size, what happens"
                        + " under concurrent use, and how you'd check both in production.";
        };
    }
}
