package onsite.app.interview.friend;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.app.interview.debrief.RoundDebrief;
import onsite.app.interview.feedback.FeedbackView;
import onsite.app.interview.friend.InterviewerBriefBuilder.Brief;
import onsite.app.interview.friend.SharedRoundView.Prompt;
import onsite.app.interview.friend.SharedRoundView.Shown;
import onsite.app.interview.mock.CodingView;
import onsite.app.interview.mock.RoundTimer;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.report.ProblemStatement;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.coach.mock.RoundResult;
import onsite.debrief.Debrief;
import onsite.debrief.Fact;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.drawing.DiagramShapeExtractor;

/// Builds each participant's view of a round with a friend.
record SharedRoundViewBuilder(SharedRoundAccess rounds, InterviewerBriefBuilder briefs) {
    SharedRoundView.Seat seat(RoundWithFriend shared) {
        return new SharedRoundView.Seat(
                shared.address(),
                shared.title(),
                shared.side().id(),
                shared.host(),
                shared.other(),
                rounds.presence().has(shared.id(), shared.side().other()),
                shared.phase(rounds.app().now()).id(),
                shared.stamp());
    }

    /// Such as `Coding round, 45 minutes`. It doesn't name the question.
    static String subject(RoundWithFriend shared) {
        return (shared.isCoding() ? "Coding" : "System design")
                + " round, "
                + shared.round().plan().minutes()
                + " minutes";
    }

    SharedRoundView room(RoundWithFriend shared, SharedRoundView.Access access) {
        Brief brief = briefs.of(shared);
        boolean seesTask = shared.interviews() || shared.events() > 0;
        return new SharedRoundView(
                seat(shared),
                shared.round().paused(),
                seesTask ? Optional.of(task(brief)) : Optional.empty(),
                shared.isCoding() ? Language.PROGRAMMING : List.of(),
                shared.link().language(),
                shown(shared.item(), brief.secrets()),
                shared.run().map(run -> rounds.app().results().view(run, brief.problem())),
                shared.run()
                        .flatMap(run ->
                                run.submission().files().values().stream().findFirst()),
                shared.interviews() ? Optional.of(guide(shared, brief)) : Optional.empty(),
                access);
    }

    private static SharedRoundView.Task task(Brief brief) {
        Optional<Problem> problem = brief.problem();
        return new SharedRoundView.Task(
                brief.name(),
                problem.map(it -> ProblemStatement.of(it, brief.asks())),
                problem.isPresent() ? Html.NONE : Markdown.render(brief.asks()),
                problem.map(CodingView::sampleInput).orElse(""));
    }

    private static List<Shown> shown(RoundExerciseState item, InterviewerNotes secrets) {
        SortedMap<Integer, Shown> shown = new TreeMap<>();
        item.said().forEach(it -> shown.put(it.seq(), new Shown(false, Markdown.render(it.text()))));
        for (RoundExerciseState.Hint hint : item.hints()) {
            if (hint.index() < secrets.hints().size()) {
                String text = secrets.hints().get(hint.index());
                shown.put(hint.seq(), new Shown(true, Markdown.render(text)));
            }
        }
        return List.copyOf(shown.values());
    }

    private SharedRoundView.Guide guide(RoundWithFriend shared, Brief brief) {
        RoundState round = shared.round();
        RoundExerciseState item = shared.item();
        InterviewerNotes secrets = brief.secrets();
        var timer = RoundTimer.of(rounds.mocks(), round);
        return new SharedRoundView.Guide(
                timer,
                timer.stage().map(RoundOutline.Stage::lookedFor).orElse(List.of()),
                prompts(shared, secrets.clarifications(), SharedRoundActions::answer),
                IntStream.range(0, secrets.hints().size())
                        .mapToObj(i -> new Prompt(
                                i, Html.NONE, Markdown.render(secrets.hints().get(i)), item.hasHint(i)))
                        .toList(),
                prompts(shared, secrets.followUps(), Question::question),
                secrets.signals(),
                picture(brief.reference()),
                Markdown.render(RoundDebrief.of(rounds.candidate(shared), round).bar()));
    }

    /// @param written the text that the candidate sees for a question
    private static List<Prompt> prompts(
            RoundWithFriend shared, List<Question> questions, Function<Question, String> written) {
        List<Prompt> prompts = new ArrayList<>();
        for (Question question : questions) {
            prompts.add(new Prompt(
                    prompts.size(),
                    Markdown.render(question.question()),
                    Markdown.render(question.answer()),
                    SharedRoundActions.isShown(shared, written.apply(question))));
        }
        return prompts;
    }

    /// Empty if the text has no parts, or isn't YAML.
    static Optional<DesignCanvas> picture(String text) {
        int parts = DiagramShapeExtractor.names(text).size();
        if (parts == 0 || parts > SharedDiagramRoutes.PARTS_MAX || DesignCanvas.isTooLarge(text)) {
            return Optional.empty();
        }
        return Optional.of(DesignCanvas.of(text, "", Map.of()));
    }

    SharedRoundView.Debrief debrief(RoundWithFriend shared, SharedRoundView.Access access) {
        Brief brief = briefs.of(shared);
        RoundState round = shared.round();
        var debrief = RoundDebrief.of(rounds.candidate(shared), round);
        RoundResult result = debrief.result();
        Optional<Debrief> graded = result.debrief().filter(Debrief::counts);
        String work = rounds.text(shared.id(), shared.link().language()).now();
        return new SharedRoundView.Debrief(
                seat(shared),
                brief.name() + ", with " + shared.other(),
                headline(shared, result),
                graded.map(Debrief::capped).orElse(""),
                FeedbackView.render(graded.map(Debrief::text).orElse("")),
                facts(shared, result),
                !shared.isCoding(),
                work,
                shared.isCoding() ? Optional.empty() : picture(work),
                brief.secrets().signals(),
                prompts(shared, brief.secrets().followUps(), Question::question),
                shared.interviews() || shared.link().notesShared()
                        ? rounds.text(shared.id(), RoundWithFriend.NOTES).now()
                        : "",
                shared.link().notesShared(),
                shared.interviews() ? Optional.of(Markdown.render(debrief.bar())) : Optional.empty(),
                graded.isPresent(),
                access);
    }

    private static String headline(RoundWithFriend shared, RoundResult result) {
        Optional<Grade> vote = result.debrief().flatMap(Debrief::countedGrade);
        if (vote.isEmpty()) {
            return shared.interviews()
                    ? "How did " + shared.other() + " do?"
                    : shared.other() + " hasn't graded the round yet.";
        }

        return vote.get().label() + (result.vote().isPresent() ? "." : ", but it doesn't count.");
    }

    private List<Fact> facts(RoundWithFriend shared, RoundResult result) {
        RoundState round = shared.round();
        List<Fact> facts = new ArrayList<>();
        result.measured().headline().forEach(line -> facts.add(new Fact("Result", "", line)));
        facts.addAll(result.measured().facts());
        facts.add(new Fact(
                "Length",
                HumanFormat.clock(round.used(rounds.app().now())),
                "The round has " + round.plan().minutes() + " minutes."));
        return facts;
    }
}
