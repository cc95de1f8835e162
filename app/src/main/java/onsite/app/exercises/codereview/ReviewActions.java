package onsite.app.exercises.codereview;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.refusal.RefusalException;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.session.Session;
import onsite.app.platform.session.SessionRunner;
import onsite.app.platform.web.FormParams;
import onsite.coach.mock.TargetComplexity;
import onsite.codebase.review.ProgramReview;
import onsite.codebase.review.ProgramReview.Claim;
import onsite.codebase.review.ProgramUnderReview;
import onsite.codebase.review.ReviewEvent;
import onsite.codebase.review.ReviewEvent.ProgramRun;
import onsite.codebase.review.ReviewRound;
import onsite.exercise.Bound;
import onsite.exercise.ComplexityClass;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Problem;

/// POST routes for the candidate's actions in a code review round.
record ReviewActions(AppContext app, SessionRunner<ReviewEvent, ReviewRound> runner, CodeReviewSessionType pages) {
    private static final int TEXT_MAX = 20_000;

    /// @param problem empty for a kata
    private record Turn(
            Context request,
            Session<ReviewEvent, ReviewRound> session,
            ProgramReview review,
            Optional<Problem> problem) {}

    private interface Action {
        /// @return the form that stays open; empty for none
        String act(Turn turn);
    }

    void addTo(RoutesConfig routes) {
        add(routes, "/answer", "", this::answer);
        add(routes, "/input", "wrong", this::input);
        add(routes, "/repair", "repair", this::repair);
        add(routes, "/next", "", ReviewActions::next);
        add(routes, "/end", "", ReviewActions::end);
    }

    /// Registers an action. A stale form for another program, as after a double click, is ignored.
    ///
    /// @param form the form to show again, with the typed text, if the action rejects it
    private void add(RoutesConfig routes, String path, String form, Action action) {
        routes.post(runner.path(path), request -> {
            Session<ReviewEvent, ReviewRound> session = runner.load(request);
            ReviewRound round = session.state();
            try {
                boolean isCurrent = FormParams.field(request, "number").equals(String.valueOf(round.number()));
                String open = !isCurrent
                        ? ""
                        : round.current()
                                .map(it -> new Turn(
                                        request,
                                        session,
                                        it,
                                        app.catalog().problem(it.program().exercise())))
                                .map(action::act)
                                .orElse("");
                app.user(request).drafts().closeForm(request);
                request.redirect(session.address() + (open.isEmpty() ? "" : "?open=" + open), HttpStatus.SEE_OTHER);
            } catch (RefusalException refusal) {
                pages.showRoom(
                        request,
                        session,
                        form,
                        FormParams.field(request, "text"),
                        String.valueOf(refusal.getMessage()));
                request.status(HttpStatus.UNPROCESSABLE_CONTENT);
            }
        });
    }

    private ReviewedProgramRunner verifier(Turn turn) {
        ProgramUnderReview program = turn.review().program();
        return new ReviewedProgramRunner(program, app.submissions().grader(program.exercise()));
    }

    private String answer(Turn turn) {
        // Only an input or a fix proves that a program is wrong.
        Claim claim = KebabCaseEnum.of(Claim.class, FormParams.field(turn.request(), "claim"))
                .filter(it -> it != (turn.problem().isEmpty() ? Claim.SLOW : Claim.WRONG))
                .map(it -> it == Claim.WRONG ? Claim.SUSPECT : it)
                .orElseThrow(() -> Refusals.invalid("No such answer", "Choose one of the answers."));
        if (turn.review().outcome().isEmpty()) {
            String growth = claim != Claim.SLOW
                    ? ""
                    : ComplexityClass.of(FormParams.field(turn.request(), "growth"))
                            .orElseThrow(() -> Refusals.invalid("No complexity", "Say how its time grows."))
                            .notation();
            answer(turn, claim, growth, "", verifier(turn).ofFlaw(turn.problem()));
        }
        return "";
    }

    private static void answer(Turn turn, Claim claim, String growth, String fix, ProgramRun shown) {
        String best =
                turn.problem().map(it -> it.complexity().time().notation()).orElse("");
        String bound = turn.problem()
                .map(TargetComplexity::of)
                .flatMap(TargetComplexity::unmeasuredBound)
                .map(Bound::describeTime)
                .orElse("");
        turn.session().append(new ReviewEvent.Answer(claim, growth, best, bound, fix, shown));
    }

    /// Runs the candidate's counterexample. If the program handles it correctly, they can try another.
    private String input(Turn turn) {
        if (turn.problem().isEmpty() || turn.review().outcome().isPresent()) {
            return "";
        }
        String typed = FormParams.text(turn.request(), "text", TEXT_MAX);
        ProgramRun run = verifier(turn).onTyped(turn.problem().get(), app.inputCheck(), typed);
        if (!run.fails()) {
            turn.session().append(new ReviewEvent.Try(run));
            return "wrong";
        }
        answer(turn, Claim.WRONG, "", "", run);
        return "";
    }

    /// Runs the candidate's fix. Before they've answered, a fix is how they prove that a kata's class is broken.
    private String repair(Turn turn) {
        boolean isProof = turn.review().outcome().isEmpty();
        if (isProof && turn.problem().isPresent()) {
            return "";
        }
        String source = FormParams.text(turn.request(), "text", TEXT_MAX).replace("\r\n", "\n");
        if (isProof && source.strip().equals(turn.review().program().source().strip())) {
            throw Refusals.invalid("No fix", "You haven't changed the code yet.");
        }
        ReviewEvent.Repair repair = verifier(turn).ofRepair(turn.problem(), source);
        if (isProof && !repair.run().fails()) {
            answer(turn, Claim.WRONG, "", source, verifier(turn).ofFlaw(Optional.empty()));
        } else {
            turn.session().append(repair);
        }
        return repair.run().fails() ? "repair" : "";
    }

    private static String next(Turn turn) {
        ReviewRound round = turn.session().state();
        if (turn.review().outcome().isPresent()) {
            turn.session()
                    .append(
                            round.number() + 1 == round.reviews().size()
                                    ? new ReviewEvent.End()
                                    : new ReviewEvent.Next());
        }
        return "";
    }

    private static String end(Turn turn) {
        turn.session().append(new ReviewEvent.End());
        return "";
    }
}
