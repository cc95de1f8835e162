package onsite.app.mock;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.rounds.LoopState;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.store.Draft;
import onsite.app.store.SessionLog.Kind;
import onsite.app.text.HumanFormat;
import onsite.app.web.Html;
import onsite.app.web.HttpErrorException;
import onsite.app.web.Markdown;
import onsite.app.web.PageLayout;
import onsite.app.web.Routes;
import onsite.app.web.Templates;
import onsite.catalog.interview.InterviewContent;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Problem;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Rubric;

/// Routes for the interviewer's page of a whole loop: the script, the candidate's live work, and the rubric.
public final class InterviewerPages implements Routes {
    private static final String PATH = "/interviewer/{id}";

    private final MockContext mocks;
    private final InterviewContent content;
    private final LiveRooms rooms;
    private final Templates templates;
    private final DrillScripts drills = new DrillScripts();

    public InterviewerPages(MockContext mocks) {
        this.mocks = mocks;
        this.content = mocks.app().interview();
        this.rooms = mocks.live();
        this.templates = mocks.app().templates();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::page);
        routes.post(PATH + "/hint", this::hint);
        routes.post(PATH + "/say", this::say);
        routes.post(PATH + "/grade", this::grade);
    }

    private void page(Context context) {
        MockUserContext mock = mocks.interviewer(context);
        LoopState loop = mock.find().behind(context);
        Optional<Company> company = content.company(loop.loop().company());
        List<RoundState> begun = mock.sessions().rounds(loop);
        Optional<RoundState> newest = mock.sessions().latest(loop);
        Optional<RoundState> shown = begun.stream()
                .filter(r -> String.valueOf(r.plan().number()).equals(context.queryParam("round")))
                .findFirst()
                .or(() -> newest);
        var view = new InterviewerView(
                loop.link().text(),
                loop.company(),
                loop.loop().level().label(),
                rooms.has(loop.id(), LiveRooms.Side.CANDIDATE),
                company.map(Company::style).orElse(List.of()),
                begun.stream()
                        .map(r -> tab(loop, r, shown, newest.filter(r::equals).isPresent()))
                        .toList(),
                shown.map(round -> round(mock, loop, round)));
        templates.show(context, "mock/interviewer", "Interviewer: " + loop.company(), PageLayout.Section.NONE, view);
    }

    private static InterviewerView.Tab tab(
            LoopState loop, RoundState round, Optional<RoundState> shown, boolean newest) {
        int number = round.plan().number();
        return new InterviewerView.Tab(
                "/interviewer/" + loop.link() + (newest ? "" : "?round=" + number),
                number
                        + ". "
                        + round.plan().name()
                        + (round.ended() && round.interviewer().isEmpty() ? ", not graded" : ""),
                shown.filter(s -> s.id().equals(round.id())).isPresent());
    }

    private InterviewerView.Round round(MockUserContext mock, LoopState loop, RoundState round) {
        Instant now = mock.sessions().now();
        Optional<Draft> code = mock.sessions().codes(round.id()).stream().findFirst();
        return new InterviewerView.Round(
                round.plan().number(),
                "Round " + round.plan().number() + ": " + round.plan().name(),
                round.ended() ? "Ended" : round.paused() ? "Paused" : "In progress",
                round.ended(),
                HumanFormat.clock(round.used(now)),
                round.plan().minutes(),
                round.runningSince().isPresent(),
                round.used(now).toSeconds(),
                round.current()
                        .flatMap(item -> mock.rounds().stages(round, item, now).stream()
                                .filter(SessionView.Stage::current)
                                .map(SessionView.Stage::name)
                                .findFirst())
                        .orElse(""),
                loop.loop().rounds().get(round.plan().number() - 1).round().lookedFor(),
                round.items().stream().map(item -> script(mock, round, item)).toList(),
                code.map(draft -> draft.text().source()).orElse(""),
                code.map(draft -> draft.editor().language().label()).orElse(""),
                mock.rounds().rubric(round),
                round.interviewer(),
                mock.debriefs().rows(round),
                round.remark(),
                mock.debriefs().effect(round));
    }

    private InterviewerView.Script script(MockUserContext mock, RoundState round, RoundItem item) {
        Optional<Problem> problem = mock.coding().problem(item);
        if (problem.isPresent()) {
            return script(mock, round, item, problem.get());
        }
        Optional<InterviewerView.Script> drill = drills.of(mocks.app().content(), round, item);
        if (drill.isPresent()) {
            return drill.get();
        }
        QuestionView question = mock.rounds().question(item, true);
        return new InterviewerView.Script(
                item.index(),
                item.plan().type().label(),
                question.name(),
                item.index() == round.item(),
                Markdown.render(question.asks()),
                question.code(),
                List.of(),
                List.of(),
                List.of(),
                question.followUps().stream()
                        .map(q -> new InterviewerView.Answer(q, Html.NONE, false))
                        .toList(),
                question.touches(),
                Optional.empty(),
                item.notes(),
                said(item));
    }

    private InterviewerView.Script script(MockUserContext mock, RoundState round, RoundItem item, Problem problem) {
        InterviewerNotes interview = problem.interview();
        List<InterviewerView.Answer> clarifications = new ArrayList<>();
        for (InterviewerNotes.Question question : interview.clarifications()) {
            clarifications.add(answer(question, item.hasAsked(clarifications.size())));
        }
        List<InterviewerView.Hint> hints = new ArrayList<>();
        for (String hint : interview.hints()) {
            hints.add(new InterviewerView.Hint(hints.size(), Markdown.render(hint), item.hasHint(hints.size())));
        }
        return new InterviewerView.Script(
                item.index(),
                item.plan().type().label(),
                problem.name(),
                item.index() == round.item(),
                Markdown.render(Markdown.parse(problem.statement())),
                "",
                clarifications,
                item.asked().stream()
                        .filter(a -> a.index().isEmpty())
                        .map(RoundItem.Asked::text)
                        .toList(),
                hints,
                interview.followUps().stream().map(q -> answer(q, false)).toList(),
                interview.signals(),
                mock.coding().view(round, item),
                "",
                said(item));
    }

    private static List<String> said(RoundItem item) {
        return item.said().stream().map(RoundItem.Said::text).toList();
    }

    private static InterviewerView.Answer answer(InterviewerNotes.Question question, boolean asked) {
        return new InterviewerView.Answer(question.question(), Markdown.render(question.answer()), asked);
    }

    private RoundState current(MockUserContext mock, LoopState loop, Context context) {
        int number = SessionForms.number(context, "round");
        return Optional.ofNullable(loop.rounds().get(number))
                .flatMap(mock.sessions()::round)
                .orElseThrow(
                        () -> new HttpErrorException(404, "No such round", "Round " + number + " hasn't started yet."));
    }

    private static void back(Context context, LoopState loop, RoundState round) {
        context.redirect(
                "/interviewer/" + loop.link() + "?round=" + round.plan().number(), HttpStatus.SEE_OTHER);
    }

    private void hint(Context context) {
        MockUserContext mock = mocks.interviewer(context);
        LoopState loop = mock.find().behind(context);
        RoundState round = current(mock, loop, context);
        RoundItem item = SessionLookup.item(round, SessionForms.number(context, "item"));
        int hint = SessionForms.number(context, "hint");
        int hints = mock.coding()
                .problem(item)
                .map(p -> p.interview().hints().size())
                .orElse(0);
        if (hint >= hints) {
            throw new HttpErrorException(404, "Not found", "This exercise has " + hints + " hints.");
        }
        mock.sessions()
                .add(
                        round,
                        Kind.HINT,
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("item", item.index())
                                .put("hint", hint)
                                .put("given", true));
        back(context, loop, round);
    }

    private void say(Context context) {
        MockUserContext mock = mocks.interviewer(context);
        LoopState loop = mock.find().behind(context);
        RoundState round = current(mock, loop, context);
        RoundItem item = SessionLookup.item(round, SessionForms.number(context, "item"));
        mock.sessions()
                .add(
                        round,
                        Kind.SAID,
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("item", item.index())
                                .put("text", SessionForms.required(context, "text", "an answer")));
        back(context, loop, round);
    }

    private void grade(Context context) {
        MockUserContext mock = mocks.interviewer(context);
        LoopState loop = mock.find().behind(context);
        RoundState round = current(mock, loop, context);
        if (!round.ended()) {
            throw new HttpErrorException(409, "Not now", "You can grade a round when it's over.");
        }
        Rubric rubric = mock.rounds().rubric(round).orElseThrow(() -> SessionActions.noRubric(round));
        mock.sessions().add(round, Kind.GRADED, grades(context, rubric));
        back(context, loop, round);
    }

    /// The interviewer's grades and comment, from the form.
    static ObjectNode grades(Context context, Rubric rubric) {
        return SessionActions.grades(SessionForms.grades(context, rubric))
                .put("by", "interviewer")
                .put("remark", SessionForms.text(context, "remark"));
    }
}
