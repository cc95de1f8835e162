package onsite.app.codereview;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import onsite.app.codereview.ProgramReview.Claim;
import onsite.app.codereview.ReviewRound.Step;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.rounds.RoundItem;
import onsite.app.store.PracticeEntry;
import onsite.app.web.FormParams;
import onsite.app.web.HttpErrorException;
import onsite.exercise.Growth;
import onsite.exercise.Identified;
import onsite.exercise.Problem;

/// POST routes for the candidate's actions in a code review round.
final class ReviewActions {
    private static final int TEXT_MAX = 20_000;

    /// Caps practice time, so that a round left open doesn't count as hours.
    private static final int MINUTES_MAX = 30;

    private final AppContext app;
    private final CodeReviewPages pages;

    private record Turn(Context context, UserContext user, ReviewRound round, ProgramReview review) {}

    private interface Action {
        /// @return the form that stays open; empty for none
        String act(Turn turn);
    }

    ReviewActions(AppContext app, CodeReviewPages pages) {
        this.app = app;
        this.pages = pages;
    }

    void addTo(RoutesConfig routes, String path) {
        add(routes, path + "/answer", "", this::answer);
        add(routes, path + "/input", "wrong", this::input);
        add(routes, path + "/repair", "repair", this::repair);
        add(routes, path + "/next", "", this::next);
        add(routes, path + "/end", "", this::end);
    }

    /// Registers an action. A stale form for another program, as after a double click, is ignored.
    ///
    /// @param form the form to show again, with the typed text, if the action rejects it
    private void add(RoutesConfig routes, String path, String form, Action action) {
        routes.post(path, context -> {
            UserContext user = app.user(context);
            ReviewRound round = CodeReviewPages.round(user, context);
            boolean isCurrent = FormParams.field(context, "number").equals(String.valueOf(round.number()));
            try {
                String open = round.current()
                        .filter(_ -> isCurrent)
                        .map(it -> action.act(new Turn(context, user, round, it)))
                        .orElse("");
                context.redirect(round.address() + (open.isEmpty() ? "" : "?open=" + open), HttpStatus.SEE_OTHER);
            } catch (HttpErrorException refusal) {
                pages.show(context, form, FormParams.field(context, "text"), String.valueOf(refusal.getMessage()));
                context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            }
        });
    }

    private void add(Turn turn, Step step, Map<String, String> fields) {
        CodeReviewPages.log(turn.user())
                .say(
                        turn.round().talk().id(),
                        turn.round().talk().said().size(),
                        CodeReviewPages.said(step, fields, app.now()));
    }

    private Optional<Problem> problem(Turn turn) {
        return app.catalog().problem(turn.review().program().exercise());
    }

    private ClaimVerifier proofs(Turn turn) {
        ReviewProgram program = turn.review().program();
        return new ClaimVerifier(program, app.submissions().grader(program.exercise()));
    }

    private String answer(Turn turn) {
        Optional<Problem> problem = problem(turn);
        // Only an input or a fix proves that a program is wrong.
        Claim claim = Identified.of(Claim.class, FormParams.field(turn.context(), "claim"))
                .filter(it -> it != (problem.isEmpty() ? Claim.SLOW : Claim.WRONG))
                .map(it -> it == Claim.WRONG ? Claim.SUSPECT : it)
                .orElseThrow(() -> new HttpErrorException(422, "No such answer", "Choose one of the answers."));
        if (turn.review().outcome().isEmpty()) {
            var fields = new HashMap<>(proofs(turn).ofFlaw(problem));
            if (claim == Claim.SLOW) {
                Growth growth = Growth.of(FormParams.field(turn.context(), "growth"))
                        .orElseThrow(() -> new HttpErrorException(422, "No complexity", "Say how its time grows."));
                fields.put("growth", growth.notation());
            }
            answer(turn, claim, fields);
        }
        return "";
    }

    private void answer(Turn turn, Claim claim, Map<String, String> shown) {
        var fields = new HashMap<>(shown);
        fields.put("claim", claim.id());
        problem(turn).ifPresent(it -> fields.put("best", it.complexity().time().notation()));
        add(turn, Step.ANSWER, fields);
    }

    /// Runs the candidate's counterexample. If the program handles it correctly, they can try another.
    private String input(Turn turn) {
        Optional<Problem> problem = problem(turn);
        if (problem.isEmpty() || turn.review().outcome().isPresent()) {
            return "";
        }
        String typed = FormParams.text(turn.context(), "text", TEXT_MAX);
        Map<String, String> run = proofs(turn).onTyped(problem.get(), app.inputCheck(), typed);
        if (run.getOrDefault("fails", "").isEmpty()) {
            add(turn, Step.TRY, run);
            return "wrong";
        }
        answer(turn, Claim.WRONG, run);
        return "";
    }

    /// Runs the candidate's fix. Before they've answered, a fix is how they prove that a kata's class is broken.
    private String repair(Turn turn) {
        boolean isProof = turn.review().outcome().isEmpty();
        if (isProof && problem(turn).isPresent()) {
            return "";
        }
        String source = FormParams.text(turn.context(), "text", TEXT_MAX).replace("\r\n", "\n");
        if (isProof && source.strip().equals(turn.review().program().source().strip())) {
            throw new HttpErrorException(422, "No fix", "You haven't changed the code yet.");
        }
        Map<String, String> run = proofs(turn).ofRepair(problem(turn), source);
        boolean passes = run.getOrDefault("fails", "").isEmpty();
        if (isProof && passes) {
            var fields = new HashMap<>(proofs(turn).ofFlaw(Optional.empty()));
            fields.put(ProgramReview.FIX, source);
            answer(turn, Claim.WRONG, fields);
        } else {
            add(turn, Step.REPAIR, run);
        }
        return passes ? "" : "repair";
    }

    private String next(Turn turn) {
        if (turn.review().outcome().isEmpty()) {
            return "";
        }
        if (turn.round().number() + 1 == turn.round().reviews().size()) {
            return end(turn);
        }
        add(turn, Step.NEXT, Map.of());
        return "";
    }

    private String end(Turn turn) {
        CodeReviewPages.log(turn.user()).finish(turn.round().talk(), () -> {
            add(turn, Step.END, Map.of());
            score(turn);
        });
        return "";
    }

    /// The round counts as practice unless there's too little to grade.
    private void score(Turn turn) {
        UserContext user = turn.user();
        ReviewRound over = CodeReviewPages.round(user, turn.context());
        app.rooms()
                .apply(user.person())
                .leave(
                        over.begun("round"),
                        over.address(),
                        new RoundItem.Result(over.points(), over.vote(), String.join(" ", over.headline())));
        if (over.vote().isPresent()) {
            Duration spent = Duration.ofMinutes(Math.clamp(over.used().toMinutes(), 1, MINUTES_MAX));
            user.journal()
                    .done()
                    .add(PracticeEntry.rated(
                            CodeReviewPages.exercise(user, turn.context()).id(), over.rating(), spent, app.now()));
        }
    }
}
