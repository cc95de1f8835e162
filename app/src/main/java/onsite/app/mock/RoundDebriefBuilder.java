package onsite.app.mock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.rounds.DebriefView;
import onsite.app.rounds.DebriefView.Link;
import onsite.app.rounds.DebriefView.Row;
import onsite.app.rounds.DebriefView.Weakest;
import onsite.app.rounds.ResultGuessView;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.submissions.SubmissionResultView;
import onsite.app.text.HumanFormat;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.RoundVote;
import onsite.coach.mock.Scorecard;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Rubric;

/// Builds the [RoundDebrief] from a round's result.
record RoundDebriefBuilder(
        AppContext app,
        UserContext user,
        MockSessionService sessions,
        SessionViewBuilder rounds,
        CodingViewBuilder coding,
        StoryMatcher stories) {

    RoundDebrief.Guess guess(RoundState round) {
        return new RoundDebrief.Guess(
                ResultGuessView.hiring(subject(round), round.address() + "/predict"),
                round.address(),
                round.undoEndWithin(sessions.now()).toMillis());
    }

    RoundDebrief view(RoundState round) {
        RoundResult result = sessions.result(round);
        Optional<String> loop = round.plan().loop().map(id -> "/mocks/" + id);
        Optional<RoundItem> worst = worst(round, result);
        return new RoundDebrief(
                new DebriefView(
                        subject(round),
                        headline(round),
                        worst.flatMap(item -> weakest(round, item, result)),
                        result.words(),
                        result.explanation(),
                        (DebriefView.guess(round.guess()) + own(round)).strip(),
                        rows(round),
                        links(round)),
                round.address(),
                loop,
                loop.isPresent() ? Optional.empty() : user.next().now(),
                worst.flatMap(item -> failing(item, score(result, item))),
                round.remark(),
                round.items().stream()
                        .filter(item -> item.room().isEmpty())
                        .map(item -> new DebriefSectionBuilder(rounds, coding, stories).of(round, item, result))
                        .toList(),
                rounds.rubric(round),
                round.self(),
                result.settled(),
                result.counts());
    }

    /// The debrief's title, such as `Two Sum, mock round`.
    String subject(RoundState round) {
        return round.items().size() == 1 && round.plan().loop().isEmpty()
                ? rounds.name(round.items().getFirst()) + ", mock round"
                : "Round " + round.plan().number() + ": " + round.plan().name();
    }

    List<String> headline(RoundState round) {
        RoundResult result = sessions.result(round);
        if (round.plan().isMostlyTalk() && !result.scores().isEmpty()) {
            return result.vote()
                    .map(RoundDebriefBuilder::voted)
                    .orElse(List.of("Onsite can't grade spoken or written answers.", "It only graded your code."));
        }
        if (result.scores().size() > 1 && result.points().isPresent()) {
            long passed = result.passed();
            int all = result.scores().size();
            return List.of(
                    passed == all
                            ? "Every problem went well."
                            : passed == 0
                                    ? "None of the problems went well enough."
                                    : passed + " of " + all + " problems went well.");
        }
        return worst(round, result)
                .map(item -> score(result, item).headline())
                .or(() -> result.vote().map(RoundDebriefBuilder::voted))
                .orElse(
                        result.counts()
                                ? List.of("Onsite can't grade spoken or written answers.", "See how yours compare.")
                                : List.of(
                                        result.why().isEmpty() ? "There's nothing to grade." : "It ended too early."));
    }

    private static List<String> voted(Grade vote) {
        return List.of("Your interviewer voted " + lower(vote) + ".");
    }

    /// Tells the interviewer how their grades affect the result; empty until they've graded.
    String effect(RoundState round) {
        RoundResult result = sessions.result(round);
        if (round.interviewer().isEmpty()) {
            return "";
        }
        return isMeasured(round, result)
                ? "The candidate sees your grades, but what Onsite measured decides this round."
                : result.vote()
                        .map(vote -> "Your vote counts: " + lower(vote) + ".")
                        .orElse(result.why());
    }

    private static boolean isMeasured(RoundState round, RoundResult result) {
        return !result.scores().isEmpty() && !round.plan().isMostlyTalk();
    }

    /// The score table: the measured results, and the interviewer's grades.
    List<Row> rows(RoundState round) {
        RoundResult result = sessions.result(round);
        List<Row> rows = new ArrayList<>();
        for (RoundItem item : round.items()) {
            Scorecard score = result.scores().get(item.index());
            if (score != null && round.items().size() == 1) {
                rows.addAll(rows(score));
            } else {
                String kind = round.items().size() == 1 ? "Your answer" : "Question " + (item.index() + 1);
                rows.add(score == null ? unmeasured(round, item, kind) : summary(item, score, kind));
            }
        }
        if (!isMeasured(round, result)) {
            rounds.rubric(round).stream()
                    .flatMap(rubric -> rubric.criteria().stream())
                    .forEach(criterion -> graded(round, criterion).ifPresent(rows::add));
        } else if (!round.interviewer().isEmpty()) {
            String vote = RoundVote.of(round.interviewer().values()).label();
            rows.add(new Row("Interviewer", 0, 0, vote, "Their vote doesn't change the points."));
        }
        return rows;
    }

    static Optional<Row> graded(RoundState round, Rubric.Criterion criterion) {
        return Optional.ofNullable(round.interviewer().get(criterion.id()))
                .map(grade -> new Row(criterion.name(), 0, 0, grade.label(), criterion.anchor(grade)));
    }

    static List<Row> rows(Scorecard score) {
        List<Row> rows = new ArrayList<>();
        score.marks().forEach(m -> rows.add(new Row(m.name(), m.points(), m.most(), m.measured())));
        return rows;
    }

    private Row summary(RoundItem item, Scorecard score, String name) {
        String value = score.most() == 0 ? "" : score.points() + " of 20";
        return new Row(name, 0, 0, value, rounds.name(item) + ": " + String.join(" ", score.headline()));
    }

    private static Row unmeasured(RoundState round, RoundItem item, String name) {
        int words = item.notes().isBlank() ? 0 : item.notes().strip().split("\\s+", -1).length;
        String notes = words == 0
                ? "You took no notes."
                : "Your notes have " + HumanFormat.count(words, "word", "words") + ".";
        Duration spent = Duration.ofMillis(
                item.millisByStage().values().stream().mapToLong(m -> m).sum());
        boolean reached = item.index() == round.item() || !item.millisByStage().isEmpty();
        return reached
                ? new Row(name, 0, 0, HumanFormat.clock(spent), notes)
                : new Row(name, 0, 0, "", "You didn't get to it.");
    }

    private static Optional<RoundItem> worst(RoundState round, RoundResult result) {
        return round.items().stream()
                .filter(item -> result.scores().containsKey(item.index()))
                .min(Comparator.comparingInt(item -> score(result, item).points()));
    }

    private static Scorecard score(RoundResult result, RoundItem item) {
        return Objects.requireNonNull(result.scores().get(item.index()));
    }

    private Optional<Weakest> weakest(RoundState round, RoundItem item, RoundResult result) {
        String about = round.items().size() == 1 ? "" : rounds.name(item) + ": ";
        Scorecard score = score(result, item);
        boolean untried =
                !result.counts() && about.isEmpty() && item.submissions().isEmpty();
        return score.weakest()
                .map(mark -> new Weakest(
                        HumanFormat.clock(mark.at()),
                        untried
                                        && mark.points() == 0
                                        && item.room().isEmpty()
                                        && !mark.advice().isEmpty()
                                ? ""
                                : about + mark.measured(),
                        mark.advice()));
    }

    /// The input of the submission that the weakest moment is about, if its answer was wrong.
    private Optional<SubmissionResultView.Evidence> failing(RoundItem item, Scorecard score) {
        return item.submissions().stream()
                .filter(sent -> score.weakest()
                        .filter(mark -> mark.most() > 1)
                        .filter(mark -> mark.at().equals(item.at(sent.seq())))
                        .isPresent())
                .flatMap(sent -> user.journal().history().find(sent.id()).stream())
                .filter(run -> run.judgement()
                        .filter(each -> each.verdict() == Verdict.WRONG_ANSWER)
                        .isPresent())
                .flatMap(run -> app.results().view(run, coding.problem(item)).evidence().stream())
                .filter(SubmissionResultView.Evidence::whole)
                .findFirst();
    }

    private List<Link> links(RoundState round) {
        List<Link> links = new ArrayList<>();
        for (RoundItem item : round.items()) {
            String address =
                    item.room().isEmpty() ? ExerciseRegistry.address(item.plan().exercise()) : item.room();
            String name = rounds.name(item);
            links.add(new Link(name.length() > 40 ? "Question " + (item.index() + 1) : name, address, ""));
            for (RoundItem.Sent sent : item.submissions()) {
                links.add(new Link(
                        "Your code at " + HumanFormat.clock(item.at(sent.seq())),
                        "/submissions/" + sent.id().text(),
                        sessions.scores()
                                .judgement(sent.id())
                                .map(Judgement::label)
                                .orElse("")));
            }
        }
        return links;
    }

    private static String own(RoundState round) {
        Map<String, Grade> own = round.self();
        return own.isEmpty() ? "" : " Your own grade: " + lower(RoundVote.of(own.values())) + ".";
    }

    private static String lower(Grade grade) {
        return grade.label().toLowerCase(Locale.ROOT);
    }
}
