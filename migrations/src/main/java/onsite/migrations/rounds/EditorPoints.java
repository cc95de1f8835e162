package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.Verdict;
import onsite.migrations.json.Journal;

/// Collects the evidence for an exercise in the shared editor, under the rules from before format 227.
final class EditorPoints {
    static final int STAGES_MAX = 9;
    private static final double NEARLY = 0.9;

    private record Judged(Journal.Submitted submission, OldVerdict verdict) {
        Instant at() {
            return submission.at();
        }
    }

    private final OldRound round;
    private final OldItem item;
    private final OpenedHelp help;
    private final List<Judged> judged;

    EditorPoints(Journal journal, OldRound round, OldItem item) {
        this.round = round;
        this.item = item;
        help = new OpenedHelp(journal, round, item);
        judged = submissions(journal, round, item).stream()
                .flatMap(each -> OldVerdict.of(journal, each.id())
                        .filter(verdict -> !verdict.isHostFailure())
                        .map(verdict -> new Judged(each, verdict))
                        .stream())
                .toList();
    }

    /// From any page, while the round ran; oldest first.
    static List<Journal.Submitted> submissions(Journal journal, OldRound round, OldItem item) {
        return submissions(journal, round, item, round.endedAt().orElseThrow());
    }

    static List<Journal.Submitted> submissions(Journal journal, OldRound round, OldItem item, Instant end) {
        return ids(item).stream()
                .flatMap(id -> journal.submissions(id, round.startedAt(), end).stream())
                .filter(each -> !round.skips(each.at()))
                .sorted(Comparator.comparing(Journal.Submitted::at))
                .toList();
    }

    /// The id of the whole exercise, and then that of each early stage.
    static List<String> ids(OldItem item) {
        int stages = item.isProblem() || item.isQuestion() ? 0 : STAGES_MAX;
        return IntStream.rangeClosed(0, stages)
                .mapToObj(stage -> item.exercise().text() + (stage == 0 ? "" : "-stage-" + stage))
                .toList();
    }

    /// @param minutes for each stage; empty if only the verdicts count
    /// @return empty without a verdict
    Optional<Scorecard> scorecard(List<Integer> minutes, boolean early) {
        if (judged.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(minutes.isEmpty() ? byVerdicts(early) : byStages(minutes, early));
    }

    private Scorecard byVerdicts(boolean early) {
        Optional<EditorExerciseScore.Solved> solved = judged.stream()
                .filter(each ->
                        each.submission().exercise().equals(item.exercise().text())
                                && each.verdict().isAccepted())
                .findFirst()
                .map(Judged::at)
                .map(at -> new EditorExerciseScore.Solved(
                        round.usedUntil(at), help.hadReadSolution(at), help.allHints(at)));
        return new EditorExerciseScore(
                        item.exercise().is("sql") || item.exercise().is("squash"),
                        (int) round.allowed().toMinutes(),
                        early,
                        judged.stream().map(each -> each.verdict().verdict()).toList(),
                        judged.getLast().verdict().label(),
                        solved)
                .scorecard();
    }

    private Scorecard byStages(List<Integer> minutes, boolean early) {
        int last = minutes.size();
        Instant until = passed(last, last).orElse(judged.getLast()).at();
        return new TimedStagesScore(
                        item.exercise().is("levels") ? "Level" : "Part",
                        IntStream.rangeClosed(1, last)
                                .mapToObj(stage -> work(stage, minutes))
                                .toList(),
                        round.allowed(),
                        early,
                        help.count(until),
                        help.hadReadSolution(until))
                .scorecard();
    }

    private int stage(Judged each, int last) {
        int index = ids(item).indexOf(each.submission().exercise());
        return index == 0 ? last : index;
    }

    private Optional<Judged> passed(int stage, int last) {
        return judged.stream()
                .filter(each -> stage(each, last) >= stage && each.verdict().isAccepted())
                .findFirst();
    }

    private TimedStagesScore.Stage work(int stage, List<Integer> minutes) {
        int last = minutes.size();
        Optional<Judged> passed = passed(stage, last);
        Instant until = passed.map(Judged::at).orElse(Instant.MAX);
        List<Judged> tries = judged.stream()
                .filter(each -> stage(each, last) == stage && !each.at().isAfter(until))
                .toList();
        Optional<Integer> rework = passed(stage - 1, last)
                .filter(before -> stage > 1 && !passed.equals(Optional.of(before)))
                .flatMap(before -> passed.flatMap(after -> Rework.lines(before.submission(), after.submission())));
        return new TimedStagesScore.Stage(
                minutes.get(stage - 1),
                passed.map(each -> round.usedUntil(each.at())),
                tries.stream()
                        .anyMatch(each -> isNearlyPassed(each.verdict(), stage)
                                && round.usedUntil(each.at()).compareTo(round.allowed()) <= 0),
                tries.size(),
                tries.stream()
                        .flatMap(each -> broken(each.verdict(), stage))
                        .distinct()
                        .sorted()
                        .toList(),
                rework);
    }

    /// The earlier stages with a test that failed.
    private static Stream<Integer> broken(OldVerdict verdict, int stage) {
        return verdict.cases()
                .filter(test -> test.hasNonNull("stage") && OldVerdict.verdict(test) != Verdict.ACCEPTED)
                .map(test -> test.path("stage").asInt())
                .filter(earlier -> earlier < stage);
    }

    private static boolean isNearlyPassed(OldVerdict verdict, int stage) {
        List<JsonNode> own = verdict.cases()
                .filter(test -> test.path("stage").asInt() == stage)
                .toList();
        long passed = own.stream()
                .filter(test -> OldVerdict.verdict(test) == Verdict.ACCEPTED)
                .count();
        return verdict.cases().count() == verdict.testsTotal()
                && broken(verdict, stage).findAny().isEmpty()
                && !own.isEmpty()
                && passed >= NEARLY * own.size();
    }
}
