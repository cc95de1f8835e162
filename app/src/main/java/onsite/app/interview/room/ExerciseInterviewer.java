package onsite.app.interview.room;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.debrief.ExerciseTimeline;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.modelclient.InterviewerTurns;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.catalog.interview.Bar;
import onsite.debrief.Tool;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.Question;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.interviewer.Briefing;
import onsite.interviewer.Interviewer;
import onsite.interviewer.Narrator;
import onsite.interviewer.Reply;
import onsite.interviewer.WorkCheck;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// Describes one exercise of a round to a language model, gives it its tools, and stores what it says. The model never
/// gets reference code, or a later stage. Use it on one thread.
final class ExerciseInterviewer implements InterviewerTurns.Conversation {

    /// After this long without a word or an edit, the interviewer may speak up.
    static final Duration QUIET_MAX = Duration.ofMinutes(4);

    private final ExerciseTalk start;

    /// What the model got at the beginning of its turn.
    private Optional<ExerciseTalk.Input> seen = Optional.empty();

    private boolean hasMovedOn;

    /// @param start the conversation when the turn was asked for. Every method reads it anew
    ExerciseInterviewer(ExerciseTalk start) {
        this.start = start;
    }

    /// Empty unless the exercise has a script, or is a question.
    @Override
    public Optional<Interviewer> interviewer() {
        Optional<ExerciseTalk> current = start.reloaded();
        seen = current.map(ExerciseTalk::input);
        hasMovedOn = false;
        return current.flatMap(now -> briefing(now)
                .map(briefing -> new Interviewer(
                        briefing,
                        new ExerciseTimeline(now.mock(), now.round(), now.item()).conversation(),
                        now.left(),
                        now.brief().isPresent() ? now.work().text() : "",
                        status(now),
                        tools(now))));
    }

    @Override
    public boolean isOpen() {
        return start.reloaded().isPresent();
    }

    @Override
    public void say(String words, String model) {
        Optional<ExerciseTalk> current = start.reloaded();
        if (current.isPresent()) {
            current.get().sayAs(model, words);
            catchUp();
        } else if (hasMovedOn) {
            // Otherwise, a candidate who came back would be sent on again.
            start.sayAs(model, words);
        }
    }

    /// Speech and verdicts wait for the next turn. Once a reply is stored after them, nothing else would start that.
    private void catchUp() {
        start.reloaded()
                .filter(now -> !seen.equals(Optional.of(now.input())))
                .ifPresent(now -> now.seat().takeTurn(this));
    }

    @Override
    public void fail(String sentence) {
        start.reloaded().ifPresent(now -> now.fail(sentence));
    }

    private static Optional<Briefing> briefing(ExerciseTalk now) {
        MockUserContext mock = now.mock();
        RoundExerciseState item = now.item();
        Bar kind = item.exercise().is(ExerciseRegistry.DRILL)
                ? Bar.INCIDENT
                : Bar.of(item.plan().type(), item.exercise().is(ExerciseId.QUESTION));
        String brief = mock.app().interview().interviewerBrief(kind);
        Level level = mock.level(now.round());
        return now.brief()
                .map(it -> new Briefing(brief, level, company(now), it.statement(), facts(it), notes(it)))
                .or(() -> mock.question(item)
                        .map(it -> new Briefing(brief, level, company(now), it.asks(), List.of(), notes(mock, it))));
    }

    /// That of the round's loop, or else of the candidate's next interview.
    private static Optional<Company> company(ExerciseTalk now) {
        MockUserContext mock = now.mock();
        return now.round()
                .plan()
                .loop()
                .flatMap(mock.sessions()::loop)
                .flatMap(loop -> mock.app().interview().company(loop.loop().company()))
                .or(mock.draws()::targetCompany);
    }

    /// A model reads the statement itself, so it needs no quotes from it.
    private static List<String> facts(Brief brief) {
        return brief.facts().entrySet().stream()
                .filter(fact -> !StatementSentenceAnswers.isQuote(fact.getKey()))
                .map(fact -> line(fact.getValue()))
                .toList();
    }

    private static String line(InterviewerNotes.Question prepared) {
        return HumanFormat.oneLine(prepared.question() + " " + prepared.answer());
    }

    private static String notes(Brief brief) {
        var notes = new StringJoiner("\n\n");
        if (!brief.approach().isEmpty()) {
            notes.add("The expected approach, though another sound one is fine: " + brief.approach());
        }
        if (!brief.complexity().isEmpty()) {
            notes.add("The expected complexity: " + brief.complexity());
        }
        return notes.add(followUps(brief.followUps().stream().map(ExerciseInterviewer::line)))
                .toString();
    }

    private static String notes(MockUserContext mock, Question question) {
        return QuestionAnswers.task(mock.app().interview(), question) + "\n\n"
                + followUps(question.followUps().stream());
    }

    private static String followUps(Stream<String> questions) {
        String list = questions.map(each -> "\n- " + each).collect(Collectors.joining());
        return list.isEmpty() ? "" : "Follow-ups that you may use, if they fit:" + list;
    }

    private static String status(ExerciseTalk now) {
        RoundExerciseState item = now.item();
        var status = new StringJoiner(" ");
        if (now.round().hasAnother(item)) {
            status.add("Another question follows. Give this one about %d minutes in all."
                    .formatted(item.plan().minutes()));
        }
        if (now.conversation().isIntroducing()) {
            status.add("They're introducing themselves, and haven't heard the question. After at most one exchange,"
                    + " call next_question.");
        }
        if (item.messages().anyMatch(seq -> item.reply(seq).transcribed())) {
            status.add("They're speaking, and you get a transcription.");
        }
        if (item.plan().traced()) {
            status.add("They can't run code in this round, so have them trace it by hand.");
        }
        if (now.canCheck()) {
            status.add(describe(now.work().check(Duration.ZERO)));
            status.add(
                    now.work().isSolved()
                            ? "A submission was accepted."
                            : "They still have to submit work that passes.");
        }
        if (quiet(now).compareTo(QUIET_MAX) >= 0) {
            status.add("They've neither spoken nor typed for %d minutes."
                    .formatted(quiet(now).toMinutes()));
        }
        return status.toString();
    }

    /// Every event restarts the round's clock.
    static Duration quiet(ExerciseTalk now) {
        Instant present = now.mock().app().now();
        Instant active = Stream.concat(now.round().runningSince().stream(), now.work().editedAt().stream())
                .max(Instant::compareTo)
                .orElse(present);
        return Duration.between(active, present);
    }

    private static String describe(WorkCheck check) {
        return switch (check) {
            case WorkCheck.Untouched _ -> "They haven't written anything yet.";
            case WorkCheck.Running _, WorkCheck.Unknown _ -> "Their work as it is now hasn't been checked.";
            case WorkCheck.Fails fails ->
                "Their work as it is now fails. " + fails.finding().strip();
            case WorkCheck.Passes _ -> "Their work as it is now passes every test.";
        };
    }

    private List<Tool> tools(ExerciseTalk now) {
        List<Tool> tools = new ArrayList<>();
        if (now.canCheck()) {
            tools.add(tool(
                    "run_draft",
                    "Runs their work as it is now on all tests. Only you see the result. Never pass on the input that"
                            + " it fails on: use show_failing_case for that.",
                    talk -> describe(talk.check())));
            tools.add(tool(
                    "show_failing_case",
                    "Asks them to walk through a case that their work fails on. That counts as help.",
                    ExerciseInterviewer::showFailingCase));
        }
        if (now.brief().filter(brief -> !brief.hints().isEmpty()).isPresent()) {
            tools.add(tool(
                    "give_hint",
                    "Gives them the next prepared hint, which counts against them. Each tells more than the last.",
                    ExerciseInterviewer::giveHint));
        }
        tools.add(tool(
                "next_question",
                "Leaves this question, and presents the round's next one. If there's none, it tells them that they"
                        + " can end the round.",
                this::moveOn));
        return tools;
    }

    private Tool tool(String name, String usage, Function<ExerciseTalk, String> run) {
        return new Tool(name, usage, _ -> start.reloaded().map(run).orElse("This question is over."));
    }

    private static String showFailingCase(ExerciseTalk now) {
        WorkCheck check = now.check();
        if (!(check instanceof WorkCheck.Fails)) {
            return "There's no case to show. " + describe(check);
        }
        Reply question = Narrator.check(check, now.brief().orElseThrow().agenda());
        now.say(question);
        return saidForYou(question.words());
    }

    private static String giveHint(ExerciseTalk now) {
        Optional<Integer> hint = now.nextHint().filter(_ -> !now.work().isSolved());
        if (hint.isEmpty()) {
            return "There's no hint left to give.";
        }
        now.giveHint(hint.get(), true);
        return saidForYou(now.brief().orElseThrow().hints().getOrDefault(hint.get(), ""));
    }

    /// Leaving would cost the candidate work that they haven't handed in, so that's their decision.
    private String moveOn(ExerciseTalk now) {
        if (now.mock().ownPage(now.item()).isPresent()
                || (now.canCheck() && now.work().isUnsubmitted())) {
            return "Not yet: their latest work only counts if they hand it in. Ask them to. They can also go on"
                    + " without that, by themselves.";
        }
        now.moveOn();
        hasMovedOn = !isOpen();
        return "Onsite has said that for you. Add nothing.";
    }

    private static String saidForYou(String words) {
        return "Onsite has just said this for you, so don't repeat it: " + words;
    }
}
