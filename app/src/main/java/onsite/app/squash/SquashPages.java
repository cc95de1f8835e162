package onsite.app.squash;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.editor.Attempt;
import onsite.app.editor.Changes;
import onsite.app.editor.EditorPage;
import onsite.app.editor.EditorView;
import onsite.app.editor.InterviewView;
import onsite.app.editor.SubmissionView;
import onsite.app.practice.Exercises;
import onsite.app.rounds.RoundState;
import onsite.app.store.InterviewLog;
import onsite.app.store.InterviewLog.Help;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.EditorCode;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.codebase.squash.Squash;
import onsite.codebase.squash.Squashes;
import onsite.exercise.Language;

/// Where people squash bugs.
final class SquashPages implements Routes {
    private static final String PATH = "/" + Squash.KIND + "/{slug}";

    /// A round that has been open for longer was abandoned.
    private static final Duration ROUND_MAX = Duration.ofHours(3);

    private static final int RECENT_ROUNDS = 10;
    private static final Html ADVICE = Markdown.render(
            "Reproduce the bug first: write a test in `tests.txt` that fails. When you submit, hidden tests check the report and all the rules.");
    private static final Html AFTER_THE_ROUND =
            Markdown.render("You can read the solution when your mock round is over.");

    private final House house;
    private final Supplier<Squashes> squashes;

    SquashPages(House house, Supplier<Squashes> squashes) {
        this.house = house;
        this.squashes = squashes;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::show);
        routes.get(PATH + "/submissions/{id}", this::submitted);
        routes.post(PATH + "/hints/{index}", this::hint);
        routes.post(PATH + "/solution", this::reveal);
    }

    private Squash squash(Visit visit, Context context) {
        var exercise = visit.practice().exercises().named(Squash.KIND, context.pathParam("slug"));
        return squashes.get().find(exercise.id().slug()).orElseThrow();
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        Squash squash = squash(visit, context);
        var view = new SquashView(squash);
        String address = Exercises.address(squash.id());
        Optional<Instant> round = roundStart(visit, squash);
        Attempt usual = Attempt.of(squash.id(), 1, visit, house.now());
        Attempt attempt = round.map(usual::restartedAt).orElse(usual);
        EditorCode code = code(squash, attempt);
        boolean solved = visit.practice().now().isDone(squash.id());
        InterviewLog.Revealed revealed = revealed(visit, squash);
        EditorView.Solution solution = round.isPresent()
                ? new EditorView.Solution.Open(AFTER_THE_ROUND)
                : solved || revealed.editorial()
                        ? new EditorView.Solution.Open(part("solution", view))
                        : new EditorView.Solution.Closed(address + "/solution");
        var files = new EditorView.Files.Project(view.firstFile(), Squash.TESTS);
        var editor = new EditorView(
                squash.id(),
                address,
                solved,
                part("statement", view),
                Optional.of(interview(squash, revealed)),
                solution,
                new EditorView.Code(List.of(code), code.language(), files, true, Html.NONE),
                new EditorView.Result(attempt.lastRun(1).map(run -> report(visit, run)), ADVICE, "tests"),
                List.of(
                        new EditorView.Tab("input", "Your input", part("input", view), false),
                        Changes.tab(house, code)));
        EditorPage.show(house, visit, context, editor);
    }

    private EditorCode code(Squash squash, Attempt attempt) {
        Language language = squash.about().language();
        EditorCode code = attempt.code(1, language, EditorCode.join(squash.starter()));
        boolean installed = house.toolchains().apply(language).isPresent();
        return EditorCode.of(language, installed, code.starter(), code.draft());
    }

    /// When the mock round that is asking for this program began, if one is.
    private Optional<Instant> roundStart(Visit visit, Squash squash) {
        return visit.journal().sessions().rounds().reversed().stream()
                .limit(RECENT_ROUNDS)
                .flatMap(events -> RoundState.of(events).stream())
                .filter(round -> !round.ended())
                .filter(round -> round.plan().items().stream()
                        .anyMatch(item -> item.exercise().equals(squash.id())))
                .map(RoundState::startedAt)
                .filter(start -> start.plus(ROUND_MAX).isAfter(house.now()))
                .findFirst();
    }

    private static InterviewLog.Revealed revealed(Visit visit, Squash squash) {
        return visit.journal().interviews().of(InterviewLog.name(squash.id()));
    }

    private static InterviewView interview(Squash squash, InterviewLog.Revealed revealed) {
        List<String> hints = squash.about().hints();
        int shown = Math.min(hints.size(), revealed.hints().size());
        return new InterviewView(
                List.of(),
                hints.stream().limit(shown).map(Markdown::render).toList(),
                hints.size(),
                Optional.of(Exercises.address(squash.id()) + "/hints/" + shown).filter(_ -> shown < hints.size()),
                List.of(),
                Optional.empty());
    }

    private Html part(String name, Object view) {
        return house.templates().part("squash/" + name, view);
    }

    private Html report(Visit visit, StoredSubmission stored) {
        return part(
                "report",
                SquashReport.of(
                        stored,
                        house.submissions().awaited(stored.id()),
                        () -> visit.next(stored.submission().exercise())));
    }

    private void submitted(Context context) {
        Visit visit = house.visit(context);
        Squash squash = squash(visit, context);
        StoredSubmission stored = visit.lookup().submission(context);
        if (!stored.submission().exercise().equals(squash.id())) {
            throw new Refusal(404, "No such submission", "This program has no submission at this address.");
        }
        SubmissionView.show(house, context, stored, Exercises.address(squash.id()), report(visit, stored));
    }

    private void hint(Context context) {
        Visit visit = house.visit(context);
        Squash squash = squash(visit, context);
        int index = IntStream.range(0, squash.about().hints().size())
                .filter(each -> String.valueOf(each).equals(context.pathParam("index")))
                .findFirst()
                .orElseThrow(() -> new Refusal(404, "Not found", "There's no such hint."));
        if (index > revealed(visit, squash).hints().size()) {
            throw new Refusal(409, "Too early", "Hints come one at a time. Open the previous one first.");
        }
        visit.journal().interviews().record(InterviewLog.name(squash.id()), Help.HINT, index, house.now());
        context.redirect(Exercises.address(squash.id()) + "#interview", HttpStatus.SEE_OTHER);
    }

    private void reveal(Context context) {
        Visit visit = house.visit(context);
        Squash squash = squash(visit, context);
        visit.journal().interviews().record(InterviewLog.name(squash.id()), Help.EDITORIAL, 0, house.now());
        context.redirect(Exercises.address(squash.id()) + "#solution", HttpStatus.SEE_OTHER);
    }
}
