package onsite.app.interview.debrief;

import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.feedback.FriendGrade;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.answers.DebriefView.Link;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.TimedStagesAttempt;
import onsite.app.platform.text.Refusals;
import onsite.catalog.interview.Bar;
import onsite.coach.mock.RoundResult;
import onsite.debrief.Debrief;
import onsite.debrief.Fact;
import onsite.debrief.Round;
import onsite.debrief.Timeline;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;

/// A round's result in words, for its debrief and for the pages that summarize it.
public record RoundDebrief(MockUserContext mock, RoundState round, RoundResult result) {

    private static final int LINK_CHARACTERS_MAX = 60;

    public static RoundDebrief of(MockUserContext mock, RoundState round) {
        return new RoundDebrief(mock, round, mock.sessions().result(round));
    }

    public DebriefView view() {
        return DebriefView.of(subject(), links());
    }

    /// The debrief's title, such as `Two Sum, mock round`.
    String subject() {
        if (round.plan().loop().isPresent()) {
            return round.plan().title();
        }
        if (round.plan().isAssessment()) {
            return round.plan().name();
        }
        return (round.gradedItems().size() == 1
                        ? mock.name(round.items().getFirst())
                        : round.plan().name()) + ", mock round";
    }

    /// What a yes is, for each kind of question that it has.
    public String bar() {
        List<Bar> bars = round.gradedItems().stream()
                .map(item -> mock.mocks().roundKinds().bar(item.plan()))
                .distinct()
                .toList();
        String text = bars.stream().map(mock.app().interview()::bar).collect(Collectors.joining("\n\n"));
        return bars.size() > 1
                ? text + "\n\nThe round has several kinds of questions, and a yes needs a yes on each kind."
                : text;
    }

    /// Stores the grade and the note of a friend who held the round, and rates its questions for review.
    public void takeFriendsGrade(Context form) {
        if (!round.ended() || round.plan().isAssessment()) {
            throw Refusals.conflict(
                    "Not now",
                    round.ended() ? "An online assessment has no interviewer." : "Grade the round once it's over.");
        }
        if (!result.settled()) {
            throw Refusals.conflict("Not yet", "The judge is still working on their code. Try again in a moment.");
        }
        var heard = new Round(mock.level(round), bar(), "", new Timeline(List.of()), result.measured());
        new FriendGrade(mock.app(), mock.user())
                .take(form, new Subject(round.subject(), subject(), round.address(), heard, false));
    }

    /// The page's first line: the reader's grade, or else what was measured.
    public List<String> headline() {
        if (round.isRetry()) {
            return List.of(result.debrief()
                    .flatMap(Debrief::better)
                    .map(better -> better ? "Better." : "Not better yet.")
                    .orElse("You tried it again."));
        }
        if (result.read().isPresent()) {
            return List.of(result.words() + ".");
        }
        if (isJudging()) {
            return List.of("Your code is with the judge.");
        }
        List<String> measured = result.measured().headline();
        return measured.isEmpty() ? List.of(result.words() + ".") : measured;
    }

    /// Whether a submission has no verdict yet, so that the measurements would leave it out.
    private boolean isJudging() {
        return !result.settled()
                && round.items().stream()
                        .flatMap(item -> item.submissions().stream())
                        .anyMatch(sent ->
                                mock.sessions().scores().judgement(sent.id()).isEmpty());
    }

    /// What the round counts as, if the headline doesn't say that; may be empty.
    public String standing() {
        if (round.isRetry()) {
            return "Your first result stays as it was.";
        }
        if (result.read().isPresent() || isJudging()) {
            return "";
        }
        if (result.vote().isPresent()) {
            String grade = result.vote().get().label().toLowerCase(Locale.ROOT);
            return result.judged()
                    ? "That's a " + grade + "."
                    : "Until somebody reads the round, it counts as a " + grade + ", for the code alone.";
        }
        if (!result.counts()) {
            return "This round gets no grade.";
        }
        if (result.measured().rulesOutYes()) {
            String reason = result.measured().ceiling().orElseThrow().reason();
            boolean isInHeadline = String.join(" ", headline()).contains(reason);
            return "Even perfect answers couldn't make this a yes." + (isInHeadline ? "" : " " + reason);
        }
        return result.measured().headline().isEmpty() ? "" : "It has no grade until somebody reads it.";
    }

    /// What it means for readiness; may be empty.
    public String note() {
        return round.isRetry() ? "" : mock.sessions().firstSight().of(round).note();
    }

    /// With the measured headline, unless the page begins with that.
    public List<Fact> facts() {
        if (isJudging()) {
            return List.of();
        }
        List<Fact> facts = new ArrayList<>();
        List<String> measured = result.measured().headline();
        if (!measured.isEmpty() && !measured.equals(headline())) {
            facts.add(new Fact("Result", "", String.join("\n", measured)));
        }
        facts.addAll(result.measured().facts());
        for (RoundExerciseState item : round.items()) {
            if (round.isExtra(item)) {
                String outcome = mock.sessions().accepted(item).isPresent() ? "Solved" : "Not finished";
                facts.add(new Fact("Extra problem", outcome, mock.name(item) + ". It doesn't change the grade."));
            }
        }
        return List.copyOf(facts);
    }

    /// Such as `Graded by a friend.`; empty unless a reader's grade counts.
    public String grader() {
        return result.grader()
                .map(reader -> "Graded by " + reader.words() + ".")
                .orElse("");
    }

    /// The URL of its loop; empty for a single round.
    public Optional<String> onward() {
        return round.plan().loop().map(id -> "/mocks/" + id);
    }

    /// The input of the last wrong answer to a coding problem.
    public Optional<FailedTest> failing() {
        return round.gradedItems().stream()
                .flatMap(item -> failing(item).stream())
                .findFirst();
    }

    private Optional<FailedTest> failing(RoundExerciseState item) {
        return item.submissions().reversed().stream()
                .flatMap(sent -> mock.user().journal().history().find(sent.id()).stream())
                .filter(run -> run.judgement()
                        .filter(each -> each.verdict() == Verdict.WRONG_ANSWER)
                        .isPresent())
                .flatMap(run -> FailedTest.of(mock, item, run).stream())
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
}
