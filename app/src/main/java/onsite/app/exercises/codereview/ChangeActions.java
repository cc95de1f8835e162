package onsite.app.exercises.codereview;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionRunner;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.submissions.PauseRetryingGrader;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.codebase.change.ChangeEvent;
import onsite.codebase.change.ChangeEvent.Comment;
import onsite.codebase.change.ChangeReview;
import onsite.codebase.change.ChangeRound;
import onsite.codebase.change.CommentProver;
import onsite.exercise.ExerciseId;

/// POST routes for the candidate's actions in a round of pull requests.
record ChangeActions(AppContext app, SessionRunner<ChangeEvent, ChangeRound> runner, ChangeSessionType pages) {
    private static final int COMMENT_MAX = 2_000;
    private static final int COMMENTS_MAX = 30;
    private static final int INPUT_MAX = 2_000;
    private static final int INPUT_LINES_MAX = 20;
    private static final int FILE_MAX = 20_000;

    private record Turn(Context request, Session<ChangeEvent, ChangeRound> session, ChangeReview review) {
        String field(String name) {
            return FormParams.field(request, name).replace("\r\n", "\n");
        }

        int comment() {
            return OpenForm.number(field("comment"));
        }
    }

    @FunctionalInterface
    private interface Proof<T> {
        T run(CommentProver prover) throws CommentProver.NotRun, InterruptedException;
    }

    void addTo(RoutesConfig routes) {
        add(routes, "/comment", this::comment);
        add(routes, "/withdraw", this::withdraw);
        add(routes, "/repair", this::fix);
        add(routes, "/submit", this::submit);
        runner.post(routes, "/end", (request, session) -> end(app.user(request), session));
    }

    /// A stale form for another change, as after a double click, is ignored, unless that would lose a comment.
    private void add(RoutesConfig routes, String path, Consumer<Turn> action) {
        routes.post(runner.path(path), request -> {
            Session<ChangeEvent, ChangeRound> session = runner.load(request);
            ChangeRound round = session.state();
            Optional<ChangeReview> review = round.current()
                    .filter(_ -> FormParams.field(request, "number").equals(String.valueOf(round.number())));
            String text = FormParams.field(request, "text");
            if (review.isPresent()) {
                action.accept(new Turn(request, session, review.get()));
            } else if (text.isEmpty()) {
                request.redirect(session.address(), HttpStatus.SEE_OTHER);
            } else {
                throw alreadySubmitted(text);
            }
        });
    }

    private void done(Turn turn, String suffix) {
        app.user(turn.request()).drafts().closeForm(turn.request());
        turn.request().redirect(turn.session().address() + suffix, HttpStatus.SEE_OTHER);
    }

    private void refuse(Turn turn, OpenForm form) {
        pages.showRoom(turn.request(), turn.session(), form);
        turn.request().status(HttpStatus.UNPROCESSABLE_CONTENT);
    }

    private void comment(Turn turn) {
        ChangeReview review = turn.review();
        String file = turn.field("file");
        int line = OpenForm.number(turn.field("line"));
        if (review.change().line(file, line).isEmpty()) {
            throw Refusals.invalid("No such line", "Go back, and choose a line of the diff.");
        }
        String input = turn.field("input").strip();
        String seen = turn.field("seen");
        var typed = new Comment(
                seen.isEmpty() ? OpenForm.NEW : turn.comment(),
                file,
                line,
                turn.field("text").strip(),
                !turn.field("blocks").isEmpty());
        try {
            Optional<ChangeEvent.Input> run = run(input, numbered(typed, seen, review), review);
            Comment stored = whileOpen(turn, (session, latest) -> {
                Comment comment = numbered(typed, seen, latest);
                List<ChangeEvent> events = new ArrayList<>(List.of(comment));
                run.filter(_ -> isNewInput(input, comment, latest))
                        .ifPresent(it -> events.add(new ChangeEvent.Input(
                                comment.number(), input, it.expected(), it.actual(), it.faults())));
                session.appendAll(events);
                return comment;
            });
            done(turn, "#comment-" + stored.number());
        } catch (RefusalException refusal) {
            Optional<ChangeReview> latest = reviewIn(turn.session().reloaded(), turn);
            if (latest.isEmpty()) {
                throw refusal;
            }
            // Once the candidate has been told about a change, saving again replaces it.
            String known = refusal.reason() != RefusalReason.CONFLICT
                    ? seen
                    : latest.get()
                            .comment(typed.number())
                            .map(saved -> FormParams.seen(saved.text()))
                            .orElse("");
            refuse(turn, new OpenForm.Commenting(typed, input, String.valueOf(refusal.getMessage()), known));
        }
    }

    /// Gives a comment its number in this review. An edit of a deleted comment is a new one, and a new one that's
    /// already there, as after a double click, isn't added again.
    ///
    /// @throws RefusalException if it's invalid, or would replace a text that the form didn't show
    private static Comment numbered(Comment typed, String seen, ChangeReview review) {
        List<Comment> onLine = review.comments().stream()
                .filter(it -> it.file().equals(typed.file()) && it.line() == typed.line())
                .toList();
        Optional<Comment> replaced = onLine.stream()
                .filter(it -> it.number() == typed.number())
                .findFirst()
                .or(() -> onLine.stream()
                        .filter(it -> it.text().equals(typed.text()) && it.blocks() == typed.blocks())
                        .findFirst());
        Optional<String> unseen = replaced.map(Comment::text)
                .filter(text ->
                        !text.equals(typed.text()) && !FormParams.seen(text).equals(seen));
        if (unseen.isPresent()) {
            throw Refusals.conflict(
                    "Changed elsewhere",
                    "Another tab changed this comment to “" + unseen.get() + "”. Save again to replace that.");
        }
        int number = replaced.map(Comment::number).orElseGet(review::nextNumber);
        return valid(new Comment(number, typed.file(), typed.line(), typed.text(), typed.blocks()), review);
    }

    private Optional<ChangeEvent.Input> run(String input, Comment comment, ChangeReview review) {
        if (!isNewInput(input, comment, review)) {
            return Optional.empty();
        }
        checkInput(input, review);
        return Optional.of(prove(review, prover -> prover.ofInput(comment.number(), input)));
    }

    private static boolean isNewInput(String input, Comment comment, ChangeReview review) {
        return !input.isEmpty()
                && review.input(comment).filter(it -> it.input().equals(input)).isEmpty();
    }

    /// Changes the newest state in one transaction. A run takes seconds, in which another tab may have added comments,
    /// or submitted the review.
    private <T> T whileOpen(Turn turn, BiFunction<Session<ChangeEvent, ChangeRound>, ChangeReview, T> change) {
        return app.store().callInTransaction(app.people().apply(turn.request()), () -> {
            Session<ChangeEvent, ChangeRound> session = turn.session().reloaded();
            ChangeReview review = reviewIn(session, turn).orElseThrow(() -> alreadySubmitted(turn.field("text")));
            return change.apply(session, review);
        });
    }

    /// Empty once the turn's review has been submitted.
    private static Optional<ChangeReview> reviewIn(Session<ChangeEvent, ChangeRound> session, Turn turn) {
        ChangeRound round = session.state();
        return round.current()
                .filter(_ -> round.number() == turn.session().state().number());
    }

    private static RefusalException alreadySubmitted(String comment) {
        return Refusals.conflict(
                "Already submitted",
                "You've already submitted this review, so Onsite can't add to it."
                        + (comment.isEmpty() ? "" : " You wrote: “" + comment + "”"));
    }

    private static Comment valid(Comment comment, ChangeReview review) {
        if (comment.text().isEmpty()) {
            throw Refusals.invalid("No comment", "Write your comment first.");
        }
        if (comment.text().length() > COMMENT_MAX) {
            throw Refusals.invalid("Too long", "A comment can have at most 2,000 characters.");
        }
        if (review.comment(comment.number()).isEmpty() && review.comments().size() >= COMMENTS_MAX) {
            throw Refusals.invalid("Too many", "A review can have at most 30 comments.");
        }
        return comment;
    }

    private static void checkInput(String input, ChangeReview review) {
        if (input.length() > INPUT_MAX || input.lines().count() > INPUT_LINES_MAX) {
            throw Refusals.invalid(
                    "Too long",
                    "Keep the input to 20 lines and 2,000 characters, so that your colleague can follow it.");
        }
        if (review.missesLeft() == 0) {
            throw Refusals.invalid(
                    "No more runs",
                    "This change got six of your inputs right, and that's the limit. Save your comment without a new input. You can still prove it with a fix.");
        }
    }

    private void withdraw(Turn turn) {
        turn.review()
                .comment(turn.comment())
                .ifPresent(it -> turn.session().append(new ChangeEvent.Withdraw(it.number())));
        done(turn, "");
    }

    private void fix(Turn turn) {
        ChangeReview review = turn.review();
        Comment comment = review.comment(turn.comment())
                .orElseThrow(() ->
                        Refusals.conflict("No such comment", "That comment was deleted. Go back to copy your fix."));
        var files = new TreeMap<String, String>();
        review.change().head().forEach((name, source) -> {
            String typed = turn.field("file:" + name);
            if (!typed.isBlank() && !typed.strip().equals(source.strip())) {
                files.put(name, typed.stripTrailing() + "\n");
            }
        });
        try {
            if (files.isEmpty()) {
                throw Refusals.invalid("No fix", "You haven't changed the code yet.");
            }
            if (files.values().stream().anyMatch(source -> source.length() > FILE_MAX)) {
                throw Refusals.invalid("Too long", "A file can have at most 20,000 characters.");
            }
            ChangeEvent.Fix fix = prove(review, prover -> prover.ofFix(comment.number(), files));
            var _ = whileOpen(turn, (session, _) -> session.append(fix));
            done(turn, fix.faults().isEmpty() ? "?fix=" + comment.number() : "#comment-" + comment.number());
        } catch (RefusalException refusal) {
            refuse(
                    turn,
                    new OpenForm.Fixing(comment, review.change().with(files), String.valueOf(refusal.getMessage())));
        }
    }

    private <T> T prove(ChangeReview review, Proof<T> proof) {
        ExerciseId exercise = ExerciseRegistry.CODE_REVIEW;
        var grader = new PauseRetryingGrader(app.submissions().grader(exercise), Clock.systemUTC());
        try {
            return proof.run(new CommentProver(review.change(), exercise, grader));
        } catch (CommentProver.NotRun | IllegalArgumentException e) {
            throw Refusals.unavailable("Not run", "Onsite couldn't run this program: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw Refusals.unavailable("Unavailable", "Onsite is shutting down.");
        }
    }

    private void submit(Turn turn) {
        List<ChangeEvent> events = new ArrayList<>(List.of(new ChangeEvent.Submit()));
        ChangeRound after = turn.session().after(events);
        if (after.current().isEmpty() && !after.awaitsConfirmation()) {
            events.add(new ChangeEvent.End());
        }
        turn.session().appendAll(events);
        turn.request().redirect(turn.session().address(), HttpStatus.SEE_OTHER);
    }

    static void end(UserContext user, Session<ChangeEvent, ChangeRound> session) {
        List<ChangeEvent> events = new ArrayList<>(CommentSubjects.confirmed(user, session));
        events.add(new ChangeEvent.End());
        session.appendAll(events);
    }
}
