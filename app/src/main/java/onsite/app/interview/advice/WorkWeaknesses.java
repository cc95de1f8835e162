package onsite.app.interview.advice;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.interview.mock.CandidateWork.Judged;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.coach.mock.CodingEvidence.Questioned;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;
import onsite.interviewer.Topic;
import onsite.localmodels.questions.StatementSentenceAnswers;
import onsite.rubrics.advice.Habit;
import onsite.rubrics.advice.Moment;
import onsite.rubrics.advice.Timeline;
import onsite.rubrics.advice.Timeline.Entry;
import onsite.rubrics.advice.Timeline.Kind;
import onsite.rubrics.advice.Weakness;
import onsite.rubrics.advice.Weakness.Scene;
import onsite.rubrics.advice.Weakness.Weight;

/// Finds what went wrong while the candidate built or fixed something, from what the judge and the interviewer did.
///
/// @param brief for the stage that they reached
record WorkWeaknesses(RoundExerciseState item, Brief brief, ExerciseTimeline moments, Timeline timeline) {

    private static final int HINTS_THAT_DECIDE = 3;
    private static final int QUESTIONS_SHOWN = 2;

    /// After this share of the time, there should be some code.
    private static final double CODING_BY = 0.4;

    /// What shows in any round, even in one that a friend held.
    List<Weakness> inResults() {
        return Stream.of(unsolved(), counterexample(), failedSubmissions(), hints())
                .flatMap(Optional::stream)
                .toList();
    }

    /// What only shows if Onsite heard the whole conversation.
    List<Weakness> inConversation() {
        return Stream.of(noQuestions(), codeBeforePlan(), lateStart(), doubtedComplexity())
                .flatMap(Optional::stream)
                .toList();
    }

    private boolean isSolved() {
        return moments.judged().stream()
                .anyMatch(each ->
                        each.isAccepted() && each.submission().exercise().equals(item.exercise()));
    }

    private Optional<Weakness> unsolved() {
        if (isSolved()) {
            return Optional.empty();
        }
        Optional<Judged> last = moments.judged().reversed().stream().findFirst();
        String approach = item.isProblem() && !brief.hints().isEmpty()
                ? brief.hints().lastEntry().getValue()
                : brief.approach();
        if (last.isEmpty()) {
            return Optional.of(new Weakness(
                    Habit.CORRECTNESS,
                    Weight.DECISIVE,
                    "You didn't submit a solution",
                    "",
                    ("Get the simplest solution working first, and improve it afterward. " + approach).strip(),
                    lastDraft()));
        }
        boolean slow = last.get().judgement().verdict() == Verdict.TIME_LIMIT_EXCEEDED;
        String title = last.get().isAccepted()
                ? "You didn't get through the last stage"
                : slow ? "Your last submission was too slow" : "Your last submission still failed";
        return Optional.of(new Weakness(
                slow ? Habit.EFFICIENCY : Habit.CORRECTNESS,
                Weight.DECISIVE,
                title,
                "",
                approach,
                submitted(last.get())));
    }

    private Scene lastDraft() {
        return timeline.of(Kind.WORK).reversed().stream()
                .findFirst()
                .map(Scene::of)
                .orElse(Scene.NONE);
    }

    /// With the change that fixed the code, or else the code itself.
    private Scene submitted(Judged failed) {
        return withCode(moments.moment(failed), List.of(moments.entry(failed)));
    }

    private Scene withCode(Moment moment, List<Entry> shown) {
        Optional<Submission> code = moments.codeAt(moment.at());
        Optional<Submission> fixed = moments.judged().stream()
                .filter(each -> each.isAccepted() && moments.moment(each).at().isAfter(moment.at()))
                .findFirst()
                .map(Judged::submission);
        if (code.isPresent()
                && fixed.filter(it -> it.language() == code.get().language()).isPresent()) {
            return Scene.at(moment, shown)
                    .with(new Weakness.Fix(code.get().files(), fixed.get().files()));
        }
        Stream<Entry> draft = timeline.of(Kind.WORK).reversed().stream()
                .filter(entry -> moments.versions().stream()
                        .anyMatch(version -> version.moment().equals(entry.moment())))
                .filter(entry -> !entry.moment().at().isAfter(moment.at()))
                .limit(1);
        return Scene.at(moment, Stream.concat(draft, shown.stream()).toList());
    }

    private Optional<Weakness> counterexample() {
        return item.counterexamples().stream()
                .findFirst()
                .map(seq -> timeline.exchangeAt(moments.moment(seq).at()))
                .filter(exchange -> !exchange.isEmpty())
                .map(exchange -> new Weakness(
                        Habit.TESTING,
                        Weight.MAJOR,
                        "The interviewer found a failing case before you did",
                        item.counterexamples().size() > 1
                                ? "That happened " + item.counterexamples().size() + " times."
                                : "",
                        "Before you call it done, say “Let me try to break this.” " + howToTest(),
                        withCode(exchange.getFirst().moment(), exchange)));
    }

    private String howToTest() {
        if (item.exercise().is(ExerciseRegistry.SQL)) {
            return "Then check the query against a NULL, a tie, a duplicate, and a row with no match.";
        }
        return item.isProblem()
                ? "Then trace two tiny inputs of your own, line by line: an edge case, and one that takes every branch."
                : "Then go through the requirements one by one, and try the most awkward case for each.";
    }

    private Optional<Weakness> failedSubmissions() {
        List<Judged> failed = moments.judged().stream()
                .filter(each -> !each.isAccepted()
                        && each.judgement().verdict() != Verdict.JUDGE_ERROR
                        && each.judgement().verdict() != Verdict.COMPILE_ERROR)
                .toList();
        if (failed.isEmpty() || (failed.size() == 1 && !isSolved())) {
            return Optional.empty();
        }
        if (failed.getFirst().judgement().verdict() == Verdict.TIME_LIMIT_EXCEEDED) {
            return Optional.of(new Weakness(
                    Habit.EFFICIENCY,
                    Weight.MAJOR,
                    "You submitted code that was too slow",
                    "",
                    "Before you write it, ask how large the input gets, and count the steps for that size.",
                    submitted(failed.getFirst())));
        }
        return Optional.of(new Weakness(
                Habit.TESTING,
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
                        item.hints().stream().map(RoundExerciseState.Hint::seq), item.countedHelp().stream())
                .filter(seq -> !item.counterexamples().contains(seq))
                .sorted()
                .toList();
        if (seqs.isEmpty()) {
            return Optional.empty();
        }
        Moment hint = moments.moment(seqs.getFirst());
        // A hint that the candidate asked for in words is the event after their message.
        boolean wasAskedFor = item.reply(seqs.getFirst() - 1)
                .spoken()
                .filter(it -> it.move() == Move.HINT)
                .isPresent();
        Moment first = wasAskedFor ? moments.moment(seqs.getFirst() - 1) : hint;
        List<Entry> shown = Stream.of(first, hint)
                .distinct()
                .flatMap(each -> timeline.saidAt(each.at()).stream())
                .toList();
        return Optional.of(new Weakness(
                Habit.INDEPENDENCE,
                seqs.size() >= HINTS_THAT_DECIDE ? Weight.DECISIVE : Weight.MAJOR,
                seqs.size() == 1 ? "You needed a hint" : "You needed " + seqs.size() + " hints",
                "",
                "Before you take a hint, solve a tiny example by hand, out loud, and say what you did. Then describe the brute force, and look for the work that it repeats.",
                Scene.at(first, shown)));
    }

    /// The interviewer may have missed a question, so any question mark gets the benefit of the doubt.
    private Optional<Weakness> noQuestions() {
        Instant coded = moments.versions().stream()
                .findFirst()
                .map(first -> first.moment().at())
                .orElse(Instant.MAX);
        List<Entry> before = timeline.of(Kind.CANDIDATE).stream()
                .filter(entry -> !entry.moment().at().isAfter(coded))
                .toList();
        List<String> questions = brief.facts().entrySet().stream()
                .filter(fact -> !StatementSentenceAnswers.isQuote(fact.getKey()))
                .limit(QUESTIONS_SHOWN)
                .map(fact -> "“" + fact.getValue().question() + "”")
                .toList();
        boolean mayHaveAsked = item.askedFirst().compareTo(Questioned.LATE) > 0
                || before.stream().anyMatch(entry -> entry.text().contains("?"));
        if (mayHaveAsked || questions.isEmpty() || coded.equals(Instant.MAX)) {
            return Optional.empty();
        }
        return Optional.of(new Weakness(
                Habit.CLARIFYING,
                Weight.MAJOR,
                "You started without asking a question",
                "",
                "Spend the first two minutes on the input and its edge cases. Here, you could have asked "
                        + HumanFormat.list(questions, "or"),
                before.isEmpty() ? start() : Scene.of(before.getFirst())));
    }

    private Scene start() {
        return item.index() == 0 ? Scene.at(moments.moment(0).justAfter(), List.of()) : Scene.NONE;
    }

    /// Any statement may have been the plan. A bug is found by trying things, so debugging needs none.
    private Optional<Weakness> codeBeforePlan() {
        Optional<ExerciseTimeline.Version> first = moments.versions().stream().findFirst();
        if (first.isEmpty() || item.plan().type() == RoundType.DEBUGGING) {
            return Optional.empty();
        }
        Instant coded = first.get().moment().at();
        Stream<Integer> statements = Stream.concat(
                item.approaches().stream().map(RoundExerciseState.Approach::seq),
                item.asked().stream()
                        .filter(each -> each.intent() == Intent.REMARK)
                        .map(RoundExerciseState.Asked::seq));
        if (statements.anyMatch(seq -> moments.moment(seq).at().isBefore(coded))) {
            return Optional.empty();
        }
        Scene scene = timeline.of(Kind.CANDIDATE).reversed().stream()
                .filter(entry -> entry.moment().at().isBefore(coded))
                .findFirst()
                .map(last -> Scene.at(last.moment().justAfter(), List.of(last)))
                .orElseGet(this::start);
        return Optional.of(new Weakness(
                Habit.PLANNING,
                Weight.MAJOR,
                "You started to code before you'd given a plan",
                "By " + HumanFormat.clock(first.get().moment().clock())
                        + ", you had code in the editor, and the interviewer hadn't heard how it would work.",
                "Say the idea in two or three sentences, and what it will cost. Then ask “Does that sound reasonable?” before you type.",
                scene));
    }

    private Optional<Weakness> lateStart() {
        Instant coded = moments.versions().stream()
                .findFirst()
                .map(first -> first.moment().at())
                .orElse(Instant.MAX);
        long allotted = item.plan().minutes();
        return timeline.of(Kind.CANDIDATE).reversed().stream()
                .filter(entry -> entry.moment().at().isBefore(coded))
                .findFirst()
                .filter(last -> last.moment().clock().toMinutes() > CODING_BY * allotted)
                .map(last -> new Weakness(
                        Habit.PACE,
                        Weight.MAJOR,
                        "After " + last.moment().clock().toMinutes() + " of " + allotted
                                + " minutes, there was no code in the editor",
                        "",
                        "Give questions and the plan a quarter of the time. Then commit to the best idea that you have, say that you may improve it later, and start.",
                        Scene.of(last)));
    }

    /// The interviewer only doubts a claim about finished code if the judge's measurement contradicts it.
    private Optional<Weakness> doubtedComplexity() {
        return new TreeMap<>(item.replies())
                .entrySet().stream()
                        .filter(each -> each.getValue()
                                .spoken()
                                .filter(WorkWeaknesses::doubtsClaim)
                                .isPresent())
                        .findFirst()
                        .map(each -> moments.moment(each.getKey()))
                        .map(moment -> new Weakness(
                                Habit.COMPLEXITY,
                                Weight.MAJOR,
                                "The interviewer had to question your complexity",
                                "",
                                "Don't recite it. Point at each loop, call and data structure, say what it costs, and add them up.",
                                Scene.at(moment, timeline.saidAt(moment.at()))));
    }

    private static boolean doubtsClaim(InterviewerReply.Spoken reply) {
        return reply.move() == Move.ASK_FINAL_COMPLEXITY
                && reply.topic() instanceof Topic.Complexity doubt
                && !doubt.stated().isEmpty();
    }
}
