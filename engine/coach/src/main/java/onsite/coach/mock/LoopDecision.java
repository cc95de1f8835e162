package onsite.coach.mock;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.coach.mock.HiringDecision.Outcome;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.debrief.Ceiling;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// Makes the decision for a finished loop. A hire needs a vote from every round.
public final class LoopDecision {
    private static final int TELLINGS_MAX = 2;

    private LoopDecision() {}

    /// Names a story that was told more than once. After three tellings, a hire becomes another interview.
    ///
    /// @param rounds the round number of each telling
    public static HiringDecision withStory(HiringDecision decision, String opening, List<Integer> rounds) {
        if (rounds.size() < 2) {
            return decision;
        }
        List<String> where = rounds.stream().distinct().map(String::valueOf).toList();
        String told = "You told the same story %s, in %s %s: “%s”"
                .formatted(
                        rounds.size() == 2 ? "twice" : rounds.size() + " times",
                        where.size() == 1 ? "round" : "rounds",
                        String.join(", ", where).replaceFirst("(.*), ", "$1 and "),
                        opening);
        boolean passed = decision.outcome() == Outcome.HIRE || decision.outcome() == Outcome.PASSED_SO_FAR;
        return passed && rounds.size() > TELLINGS_MAX
                ? new HiringDecision(
                        Outcome.REPEAT_INTERVIEW,
                        List.of(told, "Interviewers compare notes, and one story isn't enough."))
                : new HiringDecision(
                        decision.outcome(),
                        Stream.concat(decision.reasons().stream(), Stream.of(told))
                                .toList());
    }

    /// @param results of the loop's rounds, in order
    public static HiringDecision of(SequencedMap<LoopRound, RoundResult> results) {
        List<RoundVote> votes = new ArrayList<>();
        List<LoopRound> unheard = new ArrayList<>();
        results.forEach((round, result) -> {
            if (result.vote().isPresent()) {
                votes.add(new RoundVote(round, result.vote()));
            } else if (result.counts()) {
                unheard.add(round);
            }
        });
        HiringDecision decision = of(votes, unheard, results.size() - votes.size() - unheard.size());
        return results.values().stream().anyMatch(RoundResult::awaitsReader)
                ? awaitingReader(decision, results)
                : withLevel(withRedFlags(decision, results), results.values());
    }

    /// Keeps the decision of the graded rounds only if no reading could change it. A loop hasn't "passed so far" if
    /// an unread round has already failed its measurements.
    private static HiringDecision awaitingReader(HiringDecision partial, SequencedMap<LoopRound, RoundResult> results) {
        String failedRounds = titles(
                results, result -> result.awaitsReader() && result.measured().rulesOutYes());
        boolean keepsOutcome = switch (partial.outcome()) {
            case NO_HIRE -> atBest(results) == Outcome.NO_HIRE;
            case PASSED_SO_FAR -> failedRounds.isEmpty();
            case UNDECIDED -> true;
            case REPEAT_INTERVIEW, HIRE -> false;
        };
        List<String> reasons = new ArrayList<>();
        if (keepsOutcome) {
            reasons.addAll(partial.reasons());
            reasons.removeLast(); // "Nobody graded …", which the next sentence replaces
        }
        reasons.add("Nobody has graded " + titles(results, RoundResult::awaitsReader)
                + " yet. For a full decision, get a grade on each debrief.");
        if (!failedRounds.isEmpty()) {
            reasons.add("Even perfect answers couldn't make " + failedRounds + " a yes.");
        }
        return new HiringDecision(keepsOutcome ? partial.outcome() : Outcome.UNDECIDED, reasons);
    }

    /// The outcome if every open round got the best vote that it still can.
    private static Outcome atBest(SequencedMap<LoopRound, RoundResult> results) {
        return HiringCommittee.decide(results.entrySet().stream()
                        .map(each -> new RoundVote(
                                each.getKey(),
                                each.getValue()
                                        .vote()
                                        .or(() -> each.getValue()
                                                .measured()
                                                .ceiling()
                                                .map(Ceiling::grade))
                                        .or(() -> Optional.of(Grade.STRONG_YES))))
                        .toList())
                .outcome();
    }

    private static String titles(SequencedMap<LoopRound, RoundResult> results, Predicate<RoundResult> which) {
        return results.entrySet().stream()
                .filter(each -> which.test(each.getValue()))
                .map(each -> each.getKey().title())
                .collect(Collectors.joining(", "));
    }

    /// Another round can't outweigh a red flag, because its interviewer never heard it.
    private static HiringDecision withRedFlags(HiringDecision decision, SequencedMap<LoopRound, RoundResult> results) {
        String flagged = titles(results, result -> result.read().equals(Optional.of(Grade.STRONG_NO)));
        return flagged.isEmpty() || decision.outcome() != Outcome.REPEAT_INTERVIEW
                ? decision
                : new HiringDecision(
                        Outcome.NO_HIRE,
                        List.of("What you said in " + flagged
                                + " got a strong no, and no other round can outweigh that."));
    }

    private static HiringDecision withLevel(HiringDecision decision, Collection<RoundResult> results) {
        if (decision.outcome() != Outcome.HIRE) {
            return decision;
        }
        Optional<Level> role =
                results.stream().flatMap(result -> result.lowerLevel().stream()).min(Comparator.naturalOrder());
        if (role.isEmpty()) {
            return decision;
        }
        List<String> reasons = new ArrayList<>(decision.reasons());
        reasons.add("Some rounds were only a yes for a " + role.get().label().toLowerCase(Locale.ROOT)
                + " role, so the offer might be for that.");
        return new HiringDecision(Outcome.HIRE, reasons);
    }

    /// @param votes of the graded rounds, in order
    /// @param unheard discussion rounds that had no human interviewer
    /// @param uncounted how many rounds have too little evidence, and can be repeated
    public static HiringDecision of(List<RoundVote> votes, List<LoopRound> unheard, int uncounted) {
        List<String> reasons = new ArrayList<>();
        if (uncounted > 0) {
            int all = votes.size() + unheard.size() + uncounted;
            reasons.add("%s of %s rounds %s count.".formatted(uncounted, all, uncounted == 1 ? "doesn't" : "don't"));
        }
        Outcome outcome = Outcome.UNDECIDED;
        if (!votes.isEmpty()) {
            HiringDecision committee = HiringCommittee.decide(votes);
            boolean hire = committee.outcome() == Outcome.HIRE;
            boolean partial = uncounted > 0 || !unheard.isEmpty();
            if (uncounted == 0) {
                outcome = hire && partial ? Outcome.PASSED_SO_FAR : committee.outcome();
            }
            if (partial && votes.stream().allMatch(RoundVote::isForHiring)) {
                reasons.add("Every graded round was a yes.");
            } else {
                reasons.addAll(committee.reasons());
            }
        }
        if (!unheard.isEmpty()) {
            reasons.add("Nobody graded "
                    + unheard.stream().map(LoopRound::title).collect(Collectors.joining(", "))
                    + ". For a full decision, try again with a friend as your interviewer.");
        }
        return new HiringDecision(outcome, reasons);
    }
}
