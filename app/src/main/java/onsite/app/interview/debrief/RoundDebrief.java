package onsite.app.interview.debrief;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.modelclient.TokenUsage;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.DebriefView;
import onsite.app.platform.rounds.DebriefView.Link;
import onsite.app.platform.rounds.ReadingView;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.TimedStagesAttempt;
import onsite.app.platform.rounds.VoteGuessView;
import onsite.app.platform.submissions.SubmissionResultView;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.RoundVote;
import onsite.coach.mock.Scorecard;
import onsite.coach.mock.WordsVote;
import onsite.coach.session.ScoreRow;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Rubric;
import onsite.exercise.text.HumanFormat;

/// The view model of a round's result, for its debrief and for the pages that summarize it.
public record RoundDebrief(MockUserContext mock, RoundState round, RoundResult result) {
    private static final int LINK_CHARACTERS_MAX = 60;

    /// The page on which the candidate first guesses the result.
    ///
    /// @param undoMillis how long the candidate can still undo the end of the round
    /// @param feedback where to have the explanation checked, if the debrief wouldn't wait for that
    public record Guess(VoteGuessView guess, String address, long undoMillis, Optional<String> feedback) {}

    public static RoundDebrief of(MockUserContext mock, RoundState round) {
        return new RoundDebrief(mock, round, mock.sessions().result(round));
    }

    public Guess guess() {
        boolean isBeforeOnsite = round.plan()
                .loop()
                .flatMap(mock.sessions()::loop)
                .filter(loop -> !loop.loop().hasOnsite())
                .isPresent();
        String action = round.address() + "/predict";
        return new Guess(
                isBeforeOnsite
                        ? VoteGuessView.ofGrades(subject(), "Would you go on to the next stage?", action)
                        : VoteGuessView.hiring(subject(), action),
                round.address(),
                mock.sessions().undoEndWithin(round).toMillis(),
                Optional.of(reading().address())
                        .filter(_ -> result.wordsVote().state() == WordsVote.State.CODE_ALONE)
                        .filter(_ ->
                                mock.app().model(mock.user()).automaticSince().isEmpty()));
    }

    public DebriefView debrief() {
        if (round.plan().isAssessment()) {
            return new AssessmentDebrief(mock, round, result).debrief();
        }
        if (round.isRetry()) {
            return measured().asRetry();
        }
        return withWords()
                .withNote(mock.sessions().firstSight().of(round).note())
                .withUsage(TokenUsage.of(mock.user().journal(), round.subject()));
    }

    private DebriefView withWords() {
        return measured().withWords(result, reading(), round.plan().needsReader());
    }

    public ReadingView reading() {
        return new ReadingView(round.subject(), mock.sessions().scores().reading(round));
    }

    private DebriefView measured() {
        return new DebriefView(
                subject(),
                measuredHeadline(),
                Optional.empty(),
                result.words(),
                result.explanation(),
                (DebriefView.guess(round.guess()) + own()).strip(),
                rows(),
                links());
    }

    /// The URL of its loop; empty for a single round.
    public Optional<String> onward() {
        return round.plan().loop().map(id -> "/mocks/" + id);
    }

    /// The input of the last wrong answer to a coding problem, if it's short enough to show.
    public Optional<SubmissionResultView.Evidence> failing() {
        return round.gradedItems().stream()
                .flatMap(item -> failing(item).stream())
                .findFirst();
    }

    private Optional<SubmissionResultView.Evidence> failing(RoundExerciseState item) {
        return item.submissions().reversed().stream()
                .flatMap(sent -> mock.user().journal().history().find(sent.id()).stream())
                .filter(run -> run.judgement()
                        .filter(each -> each.verdict() == Verdict.WRONG_ANSWER)
                        .isPresent())
                .flatMap(run -> mock.app().results().view(run, mock.problem(item)).evidence().stream())
                .filter(SubmissionResultView.Evidence::whole)
                .findFirst();
    }

    public List<HelpView> help() {
        return round.gradedItems().stream()
                .filter(_ -> round.plan().binding())
                .flatMap(item -> HelpView.of(InterviewConversation.of(mock, round, item)).stream())
                .toList();
    }

    /// The work on each exercise that has timed stages.
    public List<TimedStagesAttempt> stages() {
        return round.items().stream()
                .flatMap(item -> mock.sessions().scores().stages(round, item).stream())
                .toList();
    }

    public Optional<Rubric> rubric() {
        return mock.mocks().rubric(round);
    }

    /// The debrief's title, such as `Two Sum, mock round`.
    String subject() {
        if (round.plan().loop().isPresent()) {
            return round.plan().title();
        }
        return (round.gradedItems().size() == 1
                        ? mock.name(round.items().getFirst())
                        : round.plan().name()) + ", mock round";
    }

    public List<String> headline() {
        return round.plan().isAssessment() ? debrief().headline() : withWords().headline();
    }

    private List<String> measuredHeadline() {
        if (!round.plan().reader()
                && round.plan().isMostlyTalk()
                && !result.scores().isEmpty()) {
            return result.vote()
                    .map(RoundDebrief::voted)
                    .orElse(List.of("Onsite can't grade spoken or written answers.", "It only graded your code."));
        }
        if (result.scores().size() > 1 && result.points().isPresent()) {
            if (result.scores().values().stream().allMatch(score -> score.vote().isEmpty())) {
                return List.of("There isn't enough to grade.");
            }
            long passed = result.passed();
            int all = result.scores().size();
            boolean hasExtra = round.items().stream().anyMatch(round::isExtra);
            return List.of(
                    passed == all && !hasExtra
                            ? (all == 2 ? "Both problems" : "Every problem") + " got a yes."
                            : passed == 0
                                    ? "None of the problems got a yes."
                                    : passed + " of " + all + " problems got a yes.");
        }
        return worst().map(item -> score(item).headline())
                .or(() -> result.vote().map(RoundDebrief::voted))
                .orElse(
                        result.counts()
                                ? List.of("Onsite can't grade spoken or written answers.", "See how yours compare.")
                                : List.of(
                                        result.why().isEmpty()
                                                ? "There's nothing to grade."
                                                : round.isEarly(mock.app().now())
                                                        ? "It ended too early."
                                                        : "This round gets no grade."));
    }

    private static List<String> voted(Grade vote) {
        return List.of("Your interviewer voted " + lower(vote) + ".");
    }

    /// Tells the interviewer how their grades affect the result; empty until they've graded.
    public String effect() {
        if (round.interviewer().isEmpty()) {
            return "";
        }
        return isMeasured()
                ? "The candidate sees your grades, but what Onsite measured decides this round."
                : result.vote()
                        .map(vote -> "Your grade counts: " + lower(vote) + ".")
                        .orElse(result.why());
    }

    private boolean isMeasured() {
        return !result.scores().isEmpty()
                && !round.plan().isMostlyTalk()
                && !round.plan().needsReader();
    }

    /// The score table: the measured results, and the interviewer's grades.
    public List<ScoreRow> rows() {
        List<ScoreRow> rows = new ArrayList<>();
        for (RoundExerciseState item : round.items()) {
            Scorecard score = result.scores().get(item.index());
            if (round.isExtra(item)) {
                rows.add(extra(item));
            } else if (score != null && round.gradedItems().size() == 1) {
                // An interview on its own page reports one total.
                boolean isTotal = item.result().isPresent();
                rows.addAll(
                        isTotal
                                ? List.of(new ScoreRow(item.plan().type().label(), score.points(), score.most(), ""))
                                : rows(score));
            } else {
                String kind = round.items().size() == 1 ? "Your answer" : "Question " + (item.index() + 1);
                rows.add(score == null ? unmeasured(item, kind) : summary(item, score, kind));
            }
        }
        if (!isMeasured()) {
            rows.addAll(mock.sessions().results().gradeRows(round));
        } else if (!round.interviewer().isEmpty()) {
            String vote = RoundVote.of(round.interviewer().values()).label();
            rows.add(new ScoreRow("Interviewer", 0, 0, vote, "Their grade doesn't change the points."));
        }
        return rows;
    }

    public static List<ScoreRow> rows(Scorecard score) {
        return score.marks().stream()
                .map(m -> new ScoreRow(m.name(), m.points(), m.most(), m.measured()))
                .toList();
    }

    private ScoreRow summary(RoundExerciseState item, Scorecard score, String name) {
        String value = score.most() == 0 ? "" : score.points() + " of 20";
        return new ScoreRow(name, 0, 0, value, mock.name(item) + ": " + String.join(" ", score.headline()));
    }

    private ScoreRow extra(RoundExerciseState item) {
        String outcome = mock.sessions().accepted(item).isPresent() ? "Solved" : "Not finished";
        return new ScoreRow("Extra problem", 0, 0, outcome, mock.name(item) + ". It doesn't change the grade.");
    }

    private ScoreRow unmeasured(RoundExerciseState item, String name) {
        int words = item.wordsWritten();
        String notes = item.answers().isEmpty()
                ? (words == 0 ? "You took no notes." : "Your notes have " + HumanFormat.count(words, "word") + ".")
                : (words == 0 ? "You answered out loud." : "You wrote " + HumanFormat.count(words, "word") + ".");
        if (round.plan().reader() && !item.exercise().is(ExerciseId.QUESTION)) {
            notes = "You didn't submit anything.";
        }
        boolean reached = item.index() == round.item() || !item.millisByStage().isEmpty();
        return reached
                ? new ScoreRow(name, 0, 0, HumanFormat.clock(item.used()), notes)
                : new ScoreRow(name, 0, 0, "", "You didn't get to it.");
    }

    private Optional<RoundExerciseState> worst() {
        return round.items().stream()
                .filter(item -> result.scores().containsKey(item.index()))
                .min(Comparator.comparingInt(item -> score(item).points()));
    }

    private Scorecard score(RoundExerciseState item) {
        return Objects.requireNonNull(result.scores().get(item.index()));
    }

    private List<Link> links() {
        List<Link> links = new ArrayList<>();
        for (RoundExerciseState item : round.items()) {
            String address = item.room().isEmpty() ? ExerciseRegistry.address(item.exercise()) : item.room();
            String name = mock.name(item);
            links.add(new Link(HumanFormat.truncate(name, LINK_CHARACTERS_MAX), address, ""));
            for (RoundExerciseState.Sent sent : item.submissions()) {
                links.add(new Link(
                        "Your code at " + HumanFormat.clock(item.at(sent.seq())),
                        "/submissions/" + sent.id().text(),
                        mock.sessions()
                                .scores()
                                .judgement(sent.id())
                                .map(Judgement::label)
                                .orElse("")));
            }
        }
        for (TimedStagesAttempt attempt : stages()) {
            for (int stage : attempt.numbers()) {
                String name = attempt.timing().noun() + " " + stage + ": your code";
                attempt.passed(stage).ifPresent(code -> links.add(new Link(name, "/submissions/" + code.id(), "")));
            }
        }
        return links;
    }

    private String own() {
        Map<String, Grade> own = round.self();
        return own.isEmpty() ? "" : " Your own grade: " + lower(RoundVote.of(own.values())) + ".";
    }

    private static String lower(Grade grade) {
        return grade.label().toLowerCase(Locale.ROOT);
    }
}
