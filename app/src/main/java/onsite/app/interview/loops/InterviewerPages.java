package onsite.app.interview.loops;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.debrief.RoundDebrief;
import onsite.app.interview.loops.InterviewerView.Script;
import onsite.app.interview.mock.CodingView;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.QuestionView;
import onsite.app.interview.mock.RoomPresenceRegistry;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.interview.mock.RoundTimer;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Problem;
import onsite.exercise.interview.Company;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;

/// Routes for the interviewer's page of a whole loop: the script, the candidate's live work, and the grade.
public final class InterviewerPages implements Routes {
    private static final String PATH = "/interviewer/{id}";

    private final MockContext mocks;
    private final LazyContent<DrillCatalog> drills = new LazyContent<>(content -> DrillCatalog.read(content.root()));

    private interface Action {
        MockEvent event(Context context, MockUserContext mock, RoundState round);
    }

    private interface Step {
        void take(Context context, MockUserContext mock, RoundState round);
    }

    public InterviewerPages(MockContext mocks) {
        this.mocks = mocks;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::page);
        routes.post(PATH + "/hint", form(InterviewerPages::hint));
        routes.post(PATH + "/say", form(InterviewerPages::say));
        routes.post(
                PATH + "/grade",
                onRound((context, mock, round) -> RoundDebrief.of(mock, round).takeFriendsGrade(context)));
    }

    private void page(Context context) {
        MockUserContext mock = mocks.interviewer(context);
        InterviewLoopState loop = mock.behind(context);
        List<RoundState> begun = mock.sessions().rounds(loop);
        Optional<RoundState> newest = mock.sessions().latest(loop);
        Optional<RoundState> shown = begun.stream()
                .filter(r -> String.valueOf(r.plan().number()).equals(context.queryParam("round")))
                .findFirst()
                .or(() -> newest);
        var view = new InterviewerView(
                loop,
                mocks.live().has(loop.id(), RoomPresenceRegistry.Side.CANDIDATE),
                mock.user()
                        .interviews()
                        .company(loop.loop().company())
                        .map(Company::style)
                        .orElse(List.of()),
                begun.stream()
                        .map(r -> tab(
                                loop,
                                r,
                                shown,
                                newest.filter(r::equals).isPresent(),
                                r.plan().isAssessment()
                                        || mock.sessions().result(r).read().isPresent()))
                        .toList(),
                shown.map(round -> round(mock, loop, round)));
        mocks.app().show(context, "interview/loops/interviewer", "Interviewer: " + loop.company(), Section.NONE, view);
    }

    private static InterviewerView.Tab tab(
            InterviewLoopState loop, RoundState round, Optional<RoundState> shown, boolean newest, boolean isGraded) {
        int number = round.plan().number();
        String ungraded = round.ended() && !isGraded ? ", not graded" : "";
        return new InterviewerView.Tab(
                "/interviewer/" + loop.link() + (newest ? "" : "?round=" + number),
                number + ". " + round.plan().name() + ungraded,
                shown.filter(s -> s.id().equals(round.id())).isPresent());
    }

    private InterviewerView.Round round(MockUserContext mock, InterviewLoopState loop, RoundState round) {
        var debrief = RoundDebrief.of(mock, round);
        return new InterviewerView.Round(
                RoundTimer.of(mocks, round),
                loop.loop().rounds().get(round.plan().number() - 1).round().lookedFor(),
                round.items().stream().map(item -> script(mock, round, item)).toList(),
                mock.sessions().codes(round.id()).stream().findFirst(),
                debrief);
    }

    private Script script(MockUserContext mock, RoundState round, RoundExerciseState item) {
        QuestionView question = QuestionView.of(mock, round, item);
        return Optional.of(item.exercise())
                .filter(id -> id.is(ExerciseRegistry.DRILL))
                .map(id -> drills.of(mocks.app().content()).drills().get(id.slug()))
                .map(drill -> script(item, drill, InterviewConversation.of(mock, round, item)))
                .orElseGet(() -> new Script(
                        item,
                        item.plan().type().label(),
                        question.name(),
                        mock.problem(item).map(Problem::statement).orElse(question.asks()),
                        question.code(),
                        mock.notes(item),
                        CodingView.of(mock, round, item),
                        InterviewConversation.of(mock, round, item).lines()));
    }

    private static Script script(RoundExerciseState item, Drill drill, InterviewConversation conversation) {
        Stream<Question> signals =
                drill.signals().stream().map(it -> answer(it.asks(), it.says()));
        Stream<Question> remedies =
                drill.remedies().stream().map(it -> answer("I'd " + it.action().words() + ".", it.says()));
        var notes = new InterviewerNotes(
                Stream.concat(signals, remedies).toList(),
                List.of(),
                drill.followUps().stream()
                        .map(it -> answer(it.asks(), String.join(" ", it.touches())))
                        .toList(),
                List.of(drill.cause().says()));
        String asks = "A colleague wrote: “" + drill.handover().strip() + "”\n\n" + drill.question();
        return new Script(item, "Incident", drill.name(), asks, "", notes, Optional.empty(), conversation.lines());
    }

    private static Question answer(String question, String answer) {
        return new Question(question, answer, List.of());
    }

    private Handler form(Action action) {
        return onRound((context, mock, round) -> mock.sessions().add(round, action.event(context, mock, round)));
    }

    /// Handles a form with a `round` field, and returns to that round's tab.
    private Handler onRound(Step step) {
        return context -> {
            MockUserContext mock = mocks.interviewer(context);
            InterviewLoopState loop = mock.behind(context);
            int number = MockFormFields.number(context, "round");
            RoundState round = mock.sessions()
                    .round(loop, number)
                    .orElseThrow(() -> Refusals.notFound("No such round", "Round " + number + " hasn't started yet."));
            step.take(context, mock, round);
            context.redirect(
                    "/interviewer/" + loop.link() + "?round=" + round.plan().number(), HttpStatus.SEE_OTHER);
        };
    }

    private static MockEvent hint(Context context, MockUserContext mock, RoundState round) {
        var request = RoundExerciseRequest.of(context, mock, round, MockFormFields.number(context, "item"));
        int hint = MockFormFields.number(context, "hint");
        int hints = mock.notes(request.item()).hints().size();
        if (hint >= hints) {
            throw Refusals.notFound("Not found", "This exercise has " + hints + " hints.");
        }
        return new MockEvent.Hint(request.index(), OptionalInt.of(hint), true);
    }

    private static MockEvent say(Context context, MockUserContext mock, RoundState round) {
        var request = RoundExerciseRequest.of(context, mock, round, MockFormFields.number(context, "item"));
        return new MockEvent.Said(request.index(), MockFormFields.required(context, "text", "an answer"));
    }
}
