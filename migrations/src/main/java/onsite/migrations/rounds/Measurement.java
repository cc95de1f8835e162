package onsite.migrations.rounds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.exercise.Difficulty;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.json.Json;

/// Stores the headline and the score table of a finished round as an entry of the kind `measurement`.
final class Measurement {
    private static final String ASSESSMENT_RULE =
            "Companies set their own cutoffs. Onsite gives a yes from 80% with at least half of the problems solved, and a strong yes if you solve them all.";

    /// A reader could lower the vote of the measurements, but never raise it.
    private static final String BY_POINTS = "This round was scored by points, and they came to a yes.";

    /// The components of these four are the stored fields.
    private record Stored(
            long ended, List<String> judged, boolean counts, Optional<Difficulty> hardest, Measured measured) {}

    private record Measured(
            List<String> headline, List<Fact> facts, Optional<Ceiling> ceiling, Optional<Grade> alone) {}

    private record Fact(String name, String value, String text, boolean assumed) {
        Fact(String name, String value, String text) {
            this(name, value, text, false);
        }
    }

    private record Ceiling(Grade grade, String reason) {}

    private final FinishedRound finished;
    private final OldRound round;
    private final OldResult.Work work;
    private final RoundResult result;

    Measurement(FinishedRound finished, OldResult.Kept kept) {
        this.finished = finished;
        round = finished.round();
        work = kept.work();
        result = kept.result();
    }

    /// @return whether it counts
    boolean store() {
        List<String> headline = headline();
        // In a round that's mostly discussion, this is the friend's vote.
        boolean isFriends = result.wordsVote().state() == WordsVote.State.NONE
                && (result.scores().isEmpty() || round.isMostlyTalk());
        Optional<Ceiling> ceiling = result.measured()
                .filter(vote -> vote != Grade.STRONG_YES && !isFriends)
                .map(vote -> new Ceiling(vote, vote.isForHiring() ? BY_POINTS : String.join(" ", headline)));
        Optional<Grade> alone = result.vote().filter(_ -> !result.wasGraded(round));
        var measured = new Measured(headline, facts(), ceiling, alone);
        var stored = new Stored(work.ended(), work.judged(), result.counts(), work.hardest(), measured);
        finished.journal().append("measurement", round.id(), Json.write(stored), finished.ended());
        return result.counts();
    }

    /// The score of an interview on its own page that was the whole round.
    private Optional<SessionScore> ownPage() {
        return round.items().size() == 1 ? finished.score(round.items().getFirst()) : Optional.empty();
    }

    private List<String> headline() {
        Map<Integer, Scorecard> scores = result.scores();
        long passed = scores.values().stream()
                .flatMap(score -> score.vote().stream())
                .filter(Grade::isForHiring)
                .count();
        if (round.isAssessment()) {
            int percent = scores.values().stream().mapToInt(Scorecard::points).sum() / Math.max(1, scores.size());
            return List.of("You scored " + percent + "% and solved " + passed + " of "
                    + HumanFormat.count(round.items().size(), "problem") + ".");
        }
        if (ownPage().isPresent()) {
            return ownPage().get().headline();
        }
        if (scores.size() > 1 && result.points().isPresent()) {
            return List.of(ofSeveral(passed, scores.size()));
        }
        Optional<Scorecard> worst = round.items().stream()
                .flatMap(item -> score(item).stream())
                .min(Comparator.comparingInt(Scorecard::points));
        if (worst.isPresent()) {
            return worst.get().headline();
        }
        if (result.counts() || !(result.why().isEmpty() || work.early())) {
            return List.of(); // nothing was measured
        }
        return List.of(result.why().isEmpty() ? "There's nothing to grade." : "It ended too early.");
    }

    private String ofSeveral(long passed, int all) {
        if (result.scores().values().stream().allMatch(score -> score.vote().isEmpty())) {
            return "There isn't enough to grade.";
        }
        if (passed == all && round.extras().isEmpty()) {
            return (all == 2 ? "Both problems" : "Every problem") + " got a yes.";
        }
        return passed == 0 ? "None of the problems got a yes." : passed + " of " + all + " problems got a yes.";
    }

    /// Why there's no vote, or no better one.
    private Stream<String> explanation() {
        if (round.isAssessment()) {
            return Stream.of(result.why(), ASSESSMENT_RULE);
        }
        if (!result.why().isEmpty()) {
            return Stream.of(result.why());
        }
        if (result.scores().values().stream().anyMatch(score -> score.most() > 0 && score.most() < Scorecard.MOST)) {
            return Stream.of("To earn the other points, write correct, fast code yourself and explain it.");
        }
        boolean isYes = result.points().isPresent() && result.measured().equals(Optional.of(Grade.YES));
        boolean paidForHints = result.withheld().startsWith("Each hint");
        return Stream.of(ownPage().map(SessionScore::why).orElse(""), isYes || paidForHints ? result.withheld() : "");
    }

    private Optional<Scorecard> score(OldItem item) {
        return Optional.ofNullable(result.scores().get(item.index()));
    }

    private List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        if (result.counts() && !round.isRetry()) {
            result.points().ifPresent(points -> facts.add(new Fact("Points", points + " of " + Scorecard.MOST, "")));
        }
        String why = explanation().filter(text -> !text.isEmpty()).distinct().collect(Collectors.joining(" "));
        if (!why.isEmpty() && !round.isRetry()) {
            facts.add(new Fact("About the grade", "", why));
        }
        for (OldItem item : round.items()) {
            String number = "Question " + (item.index() + 1);
            if (round.isAssessment()) {
                score(item)
                        .ifPresent(score ->
                                facts.add(summary("Problem " + (item.index() + 1), score.points() + "%", item, score)));
            } else if (round.items().size() > 1) {
                facts.add(score(item)
                        .map(score -> summary(
                                number, score.most() == 0 ? "" : score.points() + " of " + Scorecard.MOST, item, score))
                        .orElseGet(() -> unmeasured(number, item)));
                rows(item).forEach(row -> facts.add(new Fact(number + ": " + row.name(), row.value(), row.measured())));
            } else if (score(item).isEmpty() && ownPage().isEmpty()) {
                facts.add(unmeasured(round.extras().isEmpty() ? "Your answer" : number, item));
            } else {
                rows(item).forEach(row -> facts.add(new Fact(row.name(), row.value(), row.measured())));
            }
        }
        boolean isMeasured =
                !result.scores().isEmpty() && !round.isMostlyTalk() && !(round.takesReader() && round.asksForWords());
        if (isMeasured && !round.grades().isEmpty()) {
            String vote = RoundScore.vote(round.grades().values()).label();
            facts.add(new Fact("Interviewer", vote, "Their grade doesn't change the points."));
        }
        return facts;
    }

    /// An interview on its own page reported only a total, which isn't a row.
    private List<ScoreRow> rows(OldItem item) {
        return finished.score(item)
                .map(SessionScore::rows)
                .orElseGet(() -> score(item).filter(_ -> item.result.isEmpty()).stream()
                        .flatMap(score -> score.marks().stream())
                        .map(mark -> new ScoreRow(mark.name(), mark.points(), mark.most(), mark.measured()))
                        .toList());
    }

    private String named(OldItem item, String separator) {
        return finished.name(item).map(name -> name + separator).orElse("");
    }

    private Fact summary(String name, String value, OldItem item, Scorecard score) {
        return new Fact(name, value, named(item, ": ") + String.join(" ", score.headline()));
    }

    private Fact unmeasured(String name, OldItem item) {
        if (!round.reached(item)) {
            return new Fact(name, "", "You didn't get to it.");
        }
        String written = item.written();
        String words = HumanFormat.count(written.split("\\s+").length, "word");
        String text;
        if (round.takesReader() && !item.isQuestion()) {
            text = "You didn't submit anything.";
        } else if (item.answers().isEmpty()) {
            text = written.isEmpty() ? "You took no notes." : "Your notes have " + words + ".";
        } else {
            text = written.isEmpty() ? "You answered out loud." : "You wrote " + words + ".";
        }
        return new Fact(name, HumanFormat.clock(item.used()), text);
    }
}
