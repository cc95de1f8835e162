package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;
import onsite.interviewer.Topic;
import onsite.localmodels.questions.StatementSentenceAnswers;
import onsite.migrations.advice.Answer;
import onsite.migrations.advice.Excerpt;
import onsite.migrations.advice.Timeline;
import onsite.migrations.advice.Timeline.Entry;
import onsite.migrations.advice.Timeline.Kind;
import onsite.migrations.advice.Timeline.Moment;
import onsite.migrations.advice.Weakness;
import onsite.migrations.advice.Weakness.Scene;
import onsite.migrations.advice.Weakness.Weight;
import onsite.migrations.rounds.ItemRecord.Judged;
import onsite.migrations.rounds.ItemRecord.Version;
import onsite.migrations.rounds.Scorecard.Mark;

/// Finds what went wrong while the candidate built or fixed something, from what the judge and the interviewer did.
final class WorkWeaknesses {
    private static final int HINTS_THAT_DECIDE = 3;

    /// After this share of the time, there should be some code.
    private static final double CODING_BY = 0.4;

    private static final Map<String, String> HABITS_BY_ROW = Map.of(
            "Complexity",
            "efficiency",
            "Time",
            "pace",
            "Pace",
            "pace",
            "Approach",
            "complexity",
            "Question",
            "clarifying",
            "Test",
            "testing",
            "Solution",
            "correctness");

    private final ItemRecord work;
    private final OldItem item;
    private final Timeline timeline;

    /// When there first was code.
    private final Instant coded;

    WorkWeaknesses(ItemRecord work) {
        this.work = work;
        item = work.item;
        timeline = work.timeline;
        coded = work.versions.isEmpty()
                ? Instant.MAX
                : work.versions.getFirst().moment().at();
    }

    /// @param heard whether Onsite has the whole conversation, and the code at each turn
    List<Weakness> all(Optional<Scorecard> score, boolean heard) {
        List<Weakness> all = new ArrayList<>();
        Stream.of(unsolved(), counterexample(), failedSubmissions(), hints(), designReview())
                .forEach(each -> each.ifPresent(all::add));
        if (heard) {
            Stream.of(noQuestions(), codeBeforePlan(), lateStart(), doubtedComplexity(), declined())
                    .forEach(each -> each.ifPresent(all::add));
        }
        List<Weakness> rows = score.stream()
                .flatMap(card -> card.marks().stream()
                        .filter(mark -> mark.lost() > 0 && HABITS_BY_ROW.containsKey(mark.name()))
                        .map(mark -> lostPoints(card, mark)))
                .filter(row -> !row.title().equals("You didn't confirm your approach"))
                .filter(row -> all.stream().noneMatch(found -> repeats(row, found)))
                .toList();
        all.addAll(rows);
        return all;
    }

    /// The row for the solution is also the one that slow code and hints cost points in.
    private static boolean repeats(Weakness row, Weakness found) {
        return row.habit().equals(found.habit())
                || (row.habit().equals("correctness") && found.weight() == Weight.DECISIVE);
    }

    private Weakness lostPoints(Scorecard score, Mark mark) {
        String habit = mark.name().equals("Approach") && mark.points() == 0
                ? "planning"
                : HABITS_BY_ROW.getOrDefault(mark.name(), "");
        boolean decided = score.vote().filter(vote -> !vote.isForHiring()).isPresent()
                && score.weakest().equals(Optional.of(mark));
        Weight weight = decided ? Weight.DECISIVE : mark.most() > 1 ? Weight.MAJOR : Weight.MINOR;
        List<Entry> until = timeline.entries().reversed().stream()
                .filter(entry -> entry.kind() != Kind.INTERVIEWER
                        && entry.moment().clock().compareTo(mark.at()) <= 0)
                .toList();
        Stream<Entry> shown = habit.equals("efficiency")
                ? until.stream()
                        .filter(entry ->
                                entry.kind() == Kind.WORK && entry.text().contains("\n"))
                        .limit(1)
                : until.stream().limit(1).filter(entry -> entry.kind() == Kind.CANDIDATE);
        Scene scene = until.isEmpty() ? Scene.NONE : Scene.at(until.getFirst().moment(), shown.toList());
        return new Weakness(habit, weight, mark.flaw().replaceFirst("\\.$", ""), mark.measured(), mark.advice(), scene);
    }

    private boolean isSolved() {
        return work.judged.stream()
                .anyMatch(each -> each.verdict().isAccepted()
                        && each.exercise().equals(item.exercise().text()));
    }

    private Optional<Weakness> unsolved() {
        if (isSolved()) {
            return Optional.empty();
        }
        String approach = work.brief
                .map(it -> item.isProblem() && !it.hints().isEmpty()
                        ? it.hints().lastEntry().getValue()
                        : it.approach())
                .orElse("");
        if (work.judged.isEmpty()) {
            return Optional.of(new Weakness(
                    "correctness",
                    Weight.DECISIVE,
                    "You didn't submit a solution",
                    "",
                    ("Get the simplest solution working first, and improve it afterward. " + approach).strip(),
                    Scene.of(timeline.of(Kind.WORK).reversed().stream().findFirst())));
        }
        Judged last = work.judged.getLast();
        boolean slow = last.verdict().verdict() == Verdict.TIME_LIMIT_EXCEEDED;
        String title = last.verdict().isAccepted()
                ? "You didn't get through the last stage"
                : slow ? "Your last submission was too slow" : "Your last submission still failed";
        return Optional.of(new Weakness(
                slow ? "efficiency" : "correctness", Weight.DECISIVE, title, "", approach, submitted(last)));
    }

    private Scene submitted(Judged failed) {
        return withCode(failed.moment(), List.of(work.entry(failed)));
    }

    /// With the change that fixed the code, or else the code itself.
    private Scene withCode(Moment moment, List<Entry> shown) {
        Optional<Version> code = work.versions.reversed().stream()
                .filter(each -> !each.moment().at().isAfter(moment.at()))
                .findFirst();
        Optional<Weakness.Fix> fix = work.judged.stream()
                .filter(each ->
                        each.verdict().isAccepted() && each.moment().at().isAfter(moment.at()))
                .findFirst()
                .map(Judged::code)
                .flatMap(fixed -> code.filter(it -> it.language().equals(fixed.language()))
                        .map(it -> new Weakness.Fix(it.files(), fixed.files())));
        Stream<Entry> draft = timeline.of(Kind.WORK).stream()
                .filter(entry -> fix.isEmpty() && code.map(Version::moment).equals(Optional.of(entry.moment())))
                .limit(1);
        Scene scene = Scene.at(moment, Stream.concat(draft, shown.stream()).toList());
        return new Scene(scene.moment(), scene.excerpts(), fix);
    }

    private Optional<Weakness> counterexample() {
        List<Integer> seqs = item.counterexamples();
        if (seqs.isEmpty()) {
            return Optional.empty();
        }
        // A reply that waited for the judge comes later than its message.
        Instant at = work.moment(seqs.getFirst()).at();
        List<Entry> exchange = Stream.concat(
                        timeline.latestMessages()
                                .filter(entry -> !entry.at().isAfter(at))
                                .limit(1),
                        timeline.saidAt(at).stream().filter(entry -> entry.kind() == Kind.INTERVIEWER))
                .toList();
        return exchange.stream()
                .findFirst()
                .map(first -> new Weakness(
                        "testing",
                        Weight.MAJOR,
                        "The interviewer found a failing case before you did",
                        seqs.size() > 1 ? "That happened " + seqs.size() + " times." : "",
                        "Before you call it done, say “Let me try to break this.” " + howToTest(),
                        withCode(first.moment(), exchange)));
    }

    private String howToTest() {
        if (item.exercise().is("sql")) {
            return "Then check the query against a NULL, a tie, a duplicate, and a row with no match.";
        }
        return item.isProblem()
                ? "Then trace two tiny inputs of your own, line by line: an edge case, and one that takes every branch."
                : "Then go through the requirements one by one, and try the most awkward case for each.";
    }

    private Optional<Weakness> failedSubmissions() {
        List<Judged> failed = work.judged.stream()
                .filter(each -> !List.of(Verdict.ACCEPTED, Verdict.JUDGE_ERROR, Verdict.COMPILE_ERROR)
                        .contains(each.verdict().verdict()))
                .toList();
        if (failed.isEmpty() || (failed.size() == 1 && !isSolved())) {
            return Optional.empty();
        }
        if (failed.getFirst().verdict().verdict() == Verdict.TIME_LIMIT_EXCEEDED) {
            return Optional.of(new Weakness(
                    "efficiency",
                    Weight.MAJOR,
                    "You submitted code that was too slow",
                    "",
                    "Before you write it, ask how large the input gets, and count the steps for that size.",
                    submitted(failed.getFirst())));
        }
        return Optional.of(new Weakness(
                "testing",
                Weight.MAJOR,
                failed.size() == 1
                        ? "You submitted before you'd found the bug"
                        : failed.size() + " of your submissions failed",
                "A real interview has no judge to find it for you.",
                "Before you submit, say “Let me try to break this.” " + howToTest(),
                submitted(failed.getFirst())));
    }

    /// A failing case has a weakness of its own.
    private Optional<Weakness> hints() {
        List<Integer> seqs = Stream.concat(
                        item.hints.stream().map(OldItem.Hint::seq), OpenedHelp.inReplies(item).stream())
                .filter(seq -> !item.counterexamples().contains(seq))
                .sorted()
                .toList();
        if (seqs.isEmpty()) {
            return Optional.empty();
        }
        Moment hint = work.moment(seqs.getFirst());
        // A hint that the candidate asked for in words is the event after their message.
        boolean wasAskedFor = item.spoken(seqs.getFirst() - 1)
                .filter(it -> it.move() == Move.HINT)
                .isPresent();
        Moment first = wasAskedFor ? work.moment(seqs.getFirst() - 1) : hint;
        return Optional.of(new Weakness(
                "independence",
                seqs.size() >= HINTS_THAT_DECIDE ? Weight.DECISIVE : Weight.MAJOR,
                seqs.size() == 1 ? "You needed a hint" : "You needed " + seqs.size() + " hints",
                "",
                "Before you take a hint, solve a tiny example by hand, out loud, and say what you did. Then describe the brute force, and look for the work that it repeats.",
                Scene.at(
                        first,
                        Stream.of(first, hint)
                                .distinct()
                                .flatMap(each -> timeline.saidAt(each.at()).stream())
                                .toList())));
    }

    /// The first comment on an object design that was accepted.
    private Optional<Weakness> designReview() {
        return work.judged.reversed().stream()
                .filter(each -> each.verdict().isAccepted() && item.exercise().is("object"))
                .findFirst()
                .flatMap(last -> last.verdict()
                        .json()
                        .at("/evidence/comments")
                        .optional(0)
                        .map(comment -> new Weakness(
                                "structure",
                                Weight.MAJOR,
                                "The design review found a flaw in "
                                        + comment.path("file").asText(),
                                "",
                                comment.path("advice").asText(),
                                new Scene(
                                        Optional.empty(),
                                        List.of(new Excerpt(Kind.WORK, quote(comment, last.code())))))));
    }

    private static String quote(JsonNode comment, Version code) {
        int number = comment.path("line").asInt();
        String line = code.files()
                .getOrDefault(comment.path("file").asText(), "")
                .lines()
                .skip(Math.max(0, number - 1))
                .findFirst()
                .orElse("");
        String stored = comment.path("quote").asText();
        return stored.isEmpty() ? "%4s | %s".formatted(number, line.strip()) : stored;
    }

    /// The interviewer may have missed a question, so any question mark gets the benefit of the doubt.
    private Optional<Weakness> noQuestions() {
        List<Entry> before = timeline.of(Kind.CANDIDATE).stream()
                .filter(entry -> !entry.at().isAfter(coded))
                .toList();
        List<String> questions = work.brief.stream()
                .flatMap(brief -> brief.facts().entrySet().stream())
                .filter(fact -> !StatementSentenceAnswers.isQuote(fact.getKey()))
                .limit(2)
                .map(fact -> "“" + fact.getValue().question() + "”")
                .toList();
        if (askedFirst()
                || before.stream().anyMatch(entry -> entry.text().contains("?"))
                || questions.isEmpty()
                || work.versions.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Weakness(
                "clarifying",
                Weight.MAJOR,
                "You started without asking a question",
                "",
                "Spend the first two minutes on the input and its edge cases. Here, you could have asked "
                        + HumanFormat.list(questions, "or"),
                Scene.of(before.stream().findFirst())));
    }

    /// Whether a question came before the first complexity and the first submission.
    private boolean askedFirst() {
        Stream<Integer> plans = item.approaches.stream()
                .filter(each -> !each.text().isBlank() && !each.costs().time().isEmpty())
                .map(OldItem.Approach::seq);
        int begun = Stream.concat(plans, item.submissions.stream().map(OldItem.Sent::seq))
                .min(Integer::compare)
                .orElse(Integer.MAX_VALUE);
        return item.replies.keySet().stream()
                        .anyMatch(seq -> seq <= begun && !item.facts(seq).isEmpty())
                || item.asked.stream().anyMatch(each -> each.intent() == Intent.QUESTION && each.firstSeq() < begun);
    }

    private Optional<Entry> lastMessageBeforeCode() {
        return timeline.latestMessages()
                .filter(entry -> entry.at().isBefore(coded))
                .findFirst();
    }

    /// Any statement may have been the plan. A bug is found by trying things, so debugging needs none.
    private Optional<Weakness> codeBeforePlan() {
        Stream<Integer> statements = Stream.concat(
                item.approaches.stream().map(OldItem.Approach::seq),
                item.asked.stream()
                        .filter(each -> each.intent() == Intent.REMARK)
                        .map(OldItem.Asked::seq));
        if (work.versions.isEmpty()
                || item.type() == RoundType.DEBUGGING
                || statements.anyMatch(seq -> work.moment(seq).at().isBefore(coded))) {
            return Optional.empty();
        }
        return Optional.of(new Weakness(
                "planning",
                Weight.MAJOR,
                "You started to code before you'd given a plan",
                "By " + HumanFormat.clock(work.versions.getFirst().moment().clock())
                        + ", you had code in the editor, and the interviewer hadn't heard how it would work.",
                "Say the idea in two or three sentences, and what it will cost. Then ask “Does that sound reasonable?” before you type.",
                Scene.of(lastMessageBeforeCode())));
    }

    private Optional<Weakness> lateStart() {
        long allotted = item.allotted().toMinutes();
        return lastMessageBeforeCode()
                .filter(last -> last.moment().clock().toMinutes() > CODING_BY * allotted)
                .map(last -> new Weakness(
                        "pace",
                        Weight.MAJOR,
                        "After " + last.moment().clock().toMinutes() + " of " + allotted
                                + " minutes, there was no code in the editor",
                        "",
                        "Give questions and the plan a quarter of the time. Then commit to the best idea that you have, say that you may improve it later, and start.",
                        Scene.of(Optional.of(last))));
    }

    /// The interviewer only doubted a claim about finished code if the judge's measurement contradicted it.
    private Optional<Weakness> doubtedComplexity() {
        return item.replies.keySet().stream()
                .filter(seq -> item.spoken(seq)
                        .filter(reply -> reply.move() == Move.ASK_FINAL_COMPLEXITY
                                && reply.topic() instanceof Topic.Complexity doubt
                                && !doubt.stated().isEmpty())
                        .isPresent())
                .findFirst()
                .map(work::moment)
                .map(moment -> new Weakness(
                        "complexity",
                        Weight.MAJOR,
                        "The interviewer had to question your complexity",
                        "",
                        "Don't recite it. Point at each loop, call and data structure, say what it costs, and add them up.",
                        Scene.at(moment, timeline.saidAt(moment.at()))));
    }

    /// The first follow-up question that the candidate only declined to answer.
    private Optional<Weakness> declined() {
        Optional<Entry> question = Optional.empty();
        for (Entry entry : timeline.entries()) {
            if (entry.kind() == Kind.INTERVIEWER) {
                question = Optional.of(entry);
            } else if (entry.kind() == Kind.CANDIDATE && Answer.declines(entry.text())) {
                Optional<Weakness> found = question.flatMap(line -> strongAnswer(line.text())
                        .map(strong -> new Weakness(
                                "answering",
                                Weight.MAJOR,
                                "You passed on a follow-up question",
                                "",
                                ("Say what you do know, and reason from there out loud. " + strong).strip(),
                                Scene.ofQuestion(line, timeline))));
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /// Empty unless the line is a follow-up question. One in a model's own words has a blank answer.
    private Optional<String> strongAnswer(String line) {
        boolean isFollowUp = work.lines.stream()
                .anyMatch(said -> said.line().move() == Move.FOLLOW_UP
                        && line.contains(said.line().words()));
        return work.brief.stream()
                .flatMap(brief -> brief.followUps().stream())
                .filter(prepared -> line.contains(prepared.question()))
                .findFirst()
                .map(Question::answer)
                .or(() -> isFollowUp ? Optional.of("") : Optional.empty());
    }
}
