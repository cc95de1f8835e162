package onsite.app.interview.room;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import onsite.app.interview.debrief.AssessmentDebrief;
import onsite.app.interview.debrief.DebriefPage;
import onsite.app.interview.debrief.RoundDebriefs;
import onsite.app.interview.friend.RoundInviteLinkStore;
import onsite.app.interview.friend.RoundWithFriend;
import onsite.app.interview.loops.MockPages;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockHomeView;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.RequestGuard;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.SandboxStatus;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;

/// Routes for a single mock interview: its start page, and the page on which a round runs.
public record InterviewPages(MockContext mocks, RoundDebriefs debriefs) implements Routes {
    /// How long the debrief waits for complexity measurements. After that, it warns that its result may change.
    private static final Duration MEASURING_MAX = Duration.ofSeconds(15);

    private static final int EARLIER = 5;
    private static final int LOOKED_AT = 100;
    private static final int MINUTES_USUAL = 45;

    /// The page before an interview.
    ///
    /// @param minutes the total duration, such as `34–45`
    /// @param earlier sessions on the same problem, newest first
    public record StartView(
            String slug,
            String name,
            String minutes,
            List<RoundOutline.Stage> stages,
            List<MockHomeView.Past> earlier) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/interview/{slug}", mocks.withUser(this::start));
        routes.post("/interview/{slug}", RepeatedForms.once(mocks.withUser(this::begin)));
        routes.get("/interview/session/{id}", mocks.withUser(this::session));
    }

    private void start(MockUserContext mock, Context context) {
        Problem problem = askable(mock, context);
        Optional<RoundOutline> frame = mocks.outline(RoundType.CODING);
        var view = new StartView(
                problem.slug().text(),
                problem.name(),
                frame.map(f -> f.minutes().toString()).orElse("" + MINUTES_USUAL),
                frame.map(RoundOutline::stages).orElse(List.of()),
                mock.sessions().singles(LOOKED_AT).stream()
                        .filter(round -> isAbout(round, problem))
                        .limit(EARLIER)
                        .map(round -> MockPages.past(mock, round))
                        .toList());
        show(context, "room/interview-start", "Interview: " + problem.name(), view);
    }

    /// A pasted problem needs tests that have passed their check.
    private Problem askable(MockUserContext mock, Context context) {
        Problem problem = mock.user().lookup().problem(context);
        if (problem.testsBy().isEmpty()) {
            return problem;
        }
        if (problem.hasOnlyExamples() || mocks.app().templates().protection() != SandboxStatus.SANDBOX) {
            throw Refusals.conflict(
                    "No mock round",
                    "A mock round needs tests beyond the examples. A model has to write them, and they only run in"
                            + " a sandbox.");
        }
        if (!mock.user().problems().pasted().isFinished(problem.slug())
                || mocks.app().submissions().needsCheck(problem)) {
            throw Refusals.conflict(
                    "Not ready",
                    "This question is being changed or checked. Open it, click “Edit or delete”, and finish that"
                            + " first.");
        }
        return problem;
    }

    private void show(Context context, String template, String title, Object view) {
        mocks.app().show(context, "interview/" + template, title, Section.MOCK, view);
    }

    private static boolean isAbout(RoundState round, Problem problem) {
        return round.plan().items().stream()
                .anyMatch(item -> item.exercise().equals(ExerciseId.problem(problem.slug())));
    }

    private void begin(MockUserContext mock, Context context) {
        Problem problem = askable(mock, context);
        int minutes = mocks.outline(RoundType.CODING)
                .map(frame -> frame.minutes().most())
                .orElse(MINUTES_USUAL);
        context.redirect(
                "/interview/session/"
                        + mock.sessions()
                                .begin(RoundPlan.single(problem.slug(), minutes).asPicked()),
                HttpStatus.SEE_OTHER);
    }

    private void session(MockUserContext mock, Context context) {
        RoundState round = mock.round(context);
        Optional<String> room = round.plan().shared()
                ? new RoundInviteLinkStore(mocks.app().store())
                        .find(round.id())
                        .map(link -> RoundWithFriend.HOST + link.id())
                : room(round);
        Optional<Workspace.InEditor> editor = mock.editor(round);
        if (room.isPresent()) {
            context.redirect(room.get(), HttpStatus.SEE_OTHER);
        } else if (editor.isPresent()) {
            editor.get().show(context);
        } else if (!round.ended()) {
            RoundInProgressView view = RoundInProgressView.of(mock, round);
            RequestGuard.allowRecording(context);
            show(context, "room/session", view.title(), view);
        } else if (round.plan().isAssessment()) {
            awaitVerdicts(round);
            show(context, "debrief/assessment", "Debrief", AssessmentDebrief.of(mock, round, debriefs));

        } else {
            round.items().stream()
                    .flatMap(item -> item.submissions().stream())
                    .forEach(sent -> mocks.app().submissions().awaitExplanation(sent.id(), MEASURING_MAX));
            show(context, "debrief/debrief", "Debrief", DebriefPage.of(mock, round, debriefs));
        }
    }

    /// An assessment submits code as it ends.
    private void awaitVerdicts(RoundState round) {
        List<CompletableFuture<Boolean>> verdicts = new ArrayList<>();
        round.items().stream().flatMap(item -> item.submissions().stream()).forEach(sent -> {
            var verdict = new CompletableFuture<Boolean>();
            mocks.onVerdict(sent.id(), () -> verdict.complete(true));
            verdicts.add(verdict.completeOnTimeout(false, MEASURING_MAX.toMillis(), TimeUnit.MILLISECONDS));
        });
        verdicts.forEach(CompletableFuture::join);
    }

    /// The URL of the exercise's own page, while the candidate is working there, or if it was the round's only
    /// item.
    private static Optional<String> room(RoundState round) {
        return round.current()
                .filter(item -> round.ended()
                        ? round.items().size() == 1 && item.result().isPresent()
                        : item.result().isEmpty())
                .map(RoundExerciseState::room)
                .filter(address -> !address.isEmpty());
    }
}
