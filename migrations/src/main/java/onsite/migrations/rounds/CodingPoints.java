package onsite.migrations.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;
import onsite.migrations.json.Journal;
import onsite.migrations.rounds.CodingEvidence.Attempt;
import onsite.migrations.rounds.CodingEvidence.Plan;
import onsite.migrations.rounds.CodingEvidence.Questioned;
import onsite.migrations.rounds.OldItem.Approach;
import onsite.migrations.rounds.OldItem.Asked;

/// Collects the evidence for a coding problem, under the rules from before format 227.
record CodingPoints(Journal journal, OldRound round, OldItem item, Problem problem) {
    Scorecard scorecard(boolean early) {
        Instant solved = item.submissions.stream()
                .flatMap(sent -> journal.submission(sent.id()).stream())
                .map(Journal.Submitted::at)
                .max(Instant::compareTo)
                .orElse(round.startedAt());
        var help = new OpenedHelp(journal, round, item);
        return CodingScore.of(new CodingEvidence(
                problem.difficulty(),
                TargetComplexity.of(problem),
                item.allotted(),
                round.used(),
                early,
                askedFirst(),
                new OwnTests(problem, item, journal).beforeSubmitting(),
                item.approaches.stream().map(this::plan).toList(),
                attempts(),
                hintTimes(help.hints(solved)),
                item.counterexamples().stream().map(item::at).toList(),
                help.hadReadSolution(solved),
                item.isTraced()));
    }

    /// Before format 226, naming a technique earned some of the points, and nobody checked the space.
    private Plan plan(Approach approach) {
        boolean isClear = ApproachWords.isClear(round, item, approach);
        Costs costs = approach.costs();
        return new Plan(
                item.at(approach.seq()),
                isClear || (!round.hasReaders() && new ApproachWords(approach.text()).namesTechnique()),
                isClear,
                costs.statedTime(),
                round.hasReaders() && !costs.space().isEmpty() ? costs.statedSpace() : Optional.empty());
    }

    /// Before format 226, an approach ended the time for questions even without a complexity.
    private Questioned askedFirst() {
        Stream<Integer> plans = item.approaches.stream()
                .filter(each -> ApproachWords.isClear(round, item, each))
                .filter(each -> !round.hasReaders() || !each.costs().time().isEmpty())
                .map(Approach::seq);
        int begun = Stream.concat(plans, item.submissions.stream().map(OldItem.Sent::seq))
                .min(Integer::compare)
                .orElse(Integer.MAX_VALUE);
        List<Integer> withFacts = item.replies.keySet().stream()
                .filter(seq -> !item.facts(seq).isEmpty())
                .toList();
        if (withFacts.stream().anyMatch(seq -> seq <= begun)) {
            return Questioned.UNDERSTOOD;
        }
        return item.asked.stream()
                .filter(each -> each.intent() == Intent.QUESTION && each.firstSeq() < begun)
                .map(each -> wasAnswered(each) ? Questioned.UNDERSTOOD : Questioned.NOT_UNDERSTOOD)
                .max(Questioned::compareTo)
                .orElse(withFacts.isEmpty() ? Questioned.NONE : Questioned.LATE);
    }

    private boolean wasAnswered(Asked question) {
        return question.index().isPresent()
                || !question.maybe().isEmpty()
                || item.spoken(question.seq())
                        .filter(it -> it.move() == Move.ANSWER || it.move() == Move.SPEAK)
                        .isPresent();
    }

    /// @param opened the hints from the problem's own page
    private List<Duration> hintTimes(List<Integer> opened) {
        List<Duration> times = new ArrayList<>();
        opened.stream().filter(hint -> !item.hasHint(hint)).forEach(_ -> times.add(Duration.ZERO));
        item.hints.forEach(hint -> times.add(item.at(hint.seq())));
        OpenedHelp.inReplies(item).forEach(seq -> times.add(item.at(seq)));
        times.sort(Comparator.naturalOrder());
        return times;
    }

    /// Judge errors don't count against the candidate.
    List<Attempt> attempts() {
        return item.submissions.stream()
                .flatMap(sent -> OldVerdict.of(journal, sent.id())
                        .filter(judged -> judged.verdict() != Verdict.JUDGE_ERROR)
                        .map(judged -> attempt(item.at(sent.seq()), judged))
                        .stream())
                .toList();
    }

    private Attempt attempt(Duration at, OldVerdict judged) {
        ComplexityClass usual = problem.complexity().space();
        ComplexityClass expected =
                judged.growth("/complexity/memory/extra/expected").orElse(usual);
        ComplexityClass space = judged.growth("/complexity/memory/extra/measured")
                .filter(it -> it.compareTo(usual) < 0 || it.compareTo(expected) > 0)
                .orElse(usual);
        return new Attempt(
                at,
                judged.verdict(),
                judged.testsPassed(),
                judged.testsTotal(),
                judged.growth("/complexity/measured"),
                Optional.of(space),
                judged.reason(),
                judged.followUp());
    }
}
