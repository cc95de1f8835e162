package onsite.app.codereview;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import onsite.app.codereview.Review.Claim;
import onsite.app.codereview.ReviewRound.Step;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.rounds.RoundItem;
import onsite.app.store.Done;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.exercise.Growth;
import onsite.exercise.Identified;
import onsite.exercise.Problem;

/// POST routes for the candidate's actions in a code review round.
final class ReviewActions {
    private static final int TEXT_MAX = 20_000;

    /// Caps practice time, so that a round left open doesn't count as hours.
    private static final int MINUTES_MAX = 30;

    private final House house;
    private final ReviewPages pages;

    private record Turn(Context context, Visit visit, ReviewRound round, Review review) {}

    private interface Action {
        /// @return the form that stays open; empty for none
        String act(Turn turn);
    }

    ReviewActions(House house, ReviewPages pages) {
        this.house = house;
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
            Visit visit = house.visit(context);
            ReviewRound round = ReviewPages.round(visit, context);
            boolean isCurrent = Forms.field(context, "number").equals(String.valueOf(round.number()));
            try {
                String open = round.current()
                        .filter(_ -> isCurrent)
                        .map(it -> action.act(new Turn(context, visit, round, it)))
                        .orElse("");
                context.redirect(round.address() + (open.isEmpty() ? "" : "?open=" + open), HttpStatus.SEE_OTHER);
            } catch (Refusal refusal) {
                pages.show(context, form, Forms.field(context, "text"), String.valueOf(refusal.getMessage()));
                context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            }
        });
    }

    private void add(Turn turn, Step step, Map<String, String> fields) {
        ReviewPages.log(turn.visit())
                .say(
                        turn.round().talk().id(),
                        turn.round().talk().said().size(),
                        ReviewPages.said(step, fields, house.now()));
    }

    private Optional<Problem> problem(Turn turn) {
        return house.catalog().problem(turn.review().program().exercise());
    }

    private Proofs proofs(Turn turn) {
        Specimen program = turn.review().program();
        return new Proofs(program, house.submissions().grader(program.exercise()));
    }

    private String answer(Turn turn) {
        Optional<Problem> problem = problem(turn);
        // Only an input or a fix proves that a program is wrong.
        Claim claim = Identified.of(Claim.class, Forms.field(turn.context(), "claim"))
                .filter(it -> it != (problem.isEmpty() ? Claim.SLOW : Claim.WRONG))
                .map(it -> it == Claim.WRONG ? Claim.SUSPECT : it)
                .orElseThrow(() -> new Refusal(422, "No such answer", "Choose one of the answers."));
        if (turn.review().outcome().isEmpty()) {
            var fields = new HashMap<>(proofs(turn).ofFlaw(problem));
            if (claim == Claim.SLOW) {
                Growth growth = Growth.of(Forms.field(turn.context(), "growth"))
                        .orElseThrow(() -> new Refusal(422, "No complexity", "Say how its time grows."));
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
        String typed = Forms.text(turn.context(), "text", TEXT_MAX);
        Map<String, String> run = proofs(turn).onTyped(problem.get(), house.inputCheck(), typed);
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
        String source = Forms.text(turn.context(), "text", TEXT_MAX).replace("\r\n", "\n");
        if (isProof && source.strip().equals(turn.review().program().source().strip())) {
            throw new Refusal(422, "No fix", "You haven't changed the code yet.");
        }
        Map<String, String> run = proofs(turn).ofRepair(problem(turn), source);
        boolean passes = run.getOrDefault("fails", "").isEmpty();
        if (isProof && passes) {
            var fields = new HashMap<>(proofs(turn).ofFlaw(Optional.empty()));
            fields.put(Review.FIX, source);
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
        ReviewPages.log(turn.visit()).finish(turn.round().talk(), () -> {
            add(turn, Step.END, Map.of());
            score(turn);
        });
        return "";
    }

    /// The round counts as practice unless there's too little to grade.
    private void score(Turn turn) {
        Visit visit = turn.visit();
        ReviewRound over = ReviewPages.round(visit, turn.context());
        house.rooms()
                .apply(visit.person())
                .leave(
                        over.begun("round"),
                        over.address(),
                        new RoundItem.Result(over.points(), over.vote(), String.join(" ", over.headline())));
        if (over.vote().isPresent()) {
            Duration spent = Duration.ofMinutes(Math.clamp(over.used().toMinutes(), 1, MINUTES_MAX));
            visit.journal()
                    .done()
                    .add(Done.rated(
                            ReviewPages.exercise(visit, turn.context()).id(), over.rating(), spent, house.now()));
        }
    }
}
