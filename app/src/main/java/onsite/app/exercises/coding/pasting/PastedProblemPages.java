package onsite.app.exercises.coding.pasting;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.SandboxStatus;
import onsite.catalog.InputNotation;
import onsite.catalog.PastedPackage;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;

/// Routes to paste a coding question, to take it through its steps, and to dispute, change or delete it.
public final class PastedProblemPages implements Routes {
    public static final String PATH = "/pasted-problems";
    private static final String ONE = PATH + "/{id}";
    private static final int DISPUTED_MAX = 600;

    private final AppContext app;
    private final MakingJobs jobs;

    /// @param model the name of the one that would get the question; empty if none would
    /// @param unfinished by their ids
    /// @param deleted the id of the question that was just deleted
    public record New(
            Form form, String model, List<JournalEntry<PastedProblem>> unfinished, Optional<String> deleted) {}

    public PastedProblemPages(AppContext app, SharedProgramRunner shared) {
        this.app = app;
        this.jobs = new MakingJobs(app, shared);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(
                PATH,
                app.withUser((user, context) ->
                        showNew(user, context, FormParams.query(context, "text").orElse(""), "")));
        routes.post(PATH, RepeatedForms.once(app.withUser(this::add)));
        routes.get(ONE, app.withUser(this::open));
        routes.post(ONE + "/wait", app.withUser(this::await));
        step(routes, "ask", "", (_, _) -> {});
        step(routes, "confirm", "", (maker, _) -> maker.confirm());
        step(routes, "correct", "wish", (maker, context) -> maker.correct(FormParams.field(context, "wish")));
        step(routes, "decide", "", (maker, context) -> maker.decide(decision(FormParams.field(context, "right"))));
        step(routes, "retry", "", (maker, _) -> maker.retry());
        step(routes, "reword", "question", (maker, context) -> maker.reword(FormParams.field(context, "question")));
        step(routes, "discard", "", (maker, _) -> maker.discard());
        step(
                routes,
                "reply",
                "reply",
                (maker, context) ->
                        maker.accept(FormParams.field(context, "reply"), context.formParam("new-chat") != null));
        routes.post(ONE + "/examples", app.withUser(this::useExamples));
        routes.post(ONE + "/dispute", app.withUser(this::dispute));
        routes.post(ONE + "/delete", app.withUser(this::delete));
        routes.post(ONE + "/restore", app.withUser(this::restore));
        new AppRoute(jobs).addTo(routes);
    }

    static ProblemMaker.Decision decision(String id) {
        return KebabCaseEnum.of(ProblemMaker.Decision.class, id)
                .orElseThrow(() -> Refusals.invalid("Invalid answer", "Choose first, second or unsure."));
    }

    private ProblemMaker maker(UserContext user, Context context) {
        return jobs.maker(user, context.pathParam("id"));
    }

    /// The same, unless a mock round is asking it.
    private ProblemMaker unlocked(UserContext user, Context context) {
        ProblemMaker maker = maker(user, context);
        if (user.lock().round(ExerciseId.problem(maker.slug())).isPresent()) {
            throw Refusals.conflict("In a mock round", "You can change this question when your mock round is over.");
        }
        return maker;
    }

    private void showNew(UserContext user, Context context, String text, String complaint) {
        var form = new Form(Map.of("text", text));
        if (!complaint.isEmpty()) {
            form.complain("text", complaint);
        }
        JournalEntries<PastedProblem> entries = user.problems().pasted().entries();
        var view = new New(
                form,
                app.model(user)
                        .server()
                        .filter(_ -> jobs.shared().protection() == SandboxStatus.SANDBOX)
                        .map(it -> it.model() + " at " + it.host())
                        .orElse(""),
                entries.current().stream()
                        .filter(entry -> PastedProblems.isId(entry.id()))
                        .filter(entry -> entry.body().work().isPresent()
                                || user.problems()
                                        .find(ExerciseId.problem(new Slug(entry.id())))
                                        .isEmpty())
                        .toList(),
                FormParams.query(context, "deleted")
                        .filter(PastedProblems::isId)
                        .flatMap(entries::find)
                        .filter(JournalEntry::removed)
                        .map(JournalEntry::id));
        app.show(context, "exercises/coding/pasting/new", "Paste a coding question", Section.PRACTICE, view);
    }

    private void add(UserContext user, Context context) {
        String text = FormParams.field(context, "text");
        Slug slug;
        try {
            slug = PastedText.add(user.problems().pasted(), text, app.random(), app.now());
        } catch (RefusalException e) {
            showNew(user, context.status(HttpStatus.UNPROCESSABLE_CONTENT), text, String.valueOf(e.getMessage()));
            return;
        }
        user.drafts().closeForm(context);
        goOn(user, context, jobs.maker(user, slug.text()));
    }

    /// Only a form that has named the model has the field `model`.
    private void goOn(UserContext user, Context context, ProblemMaker maker) {
        boolean withModel = context.formParam("model") != null;
        if (withModel || maker.needsCheck()) {
            jobs.start(user, maker, withModel);
        }
        context.redirect(PastedProblems.address(maker.slug()), HttpStatus.SEE_OTHER);
    }

    /// @param field gets the complaint if the input is refused; empty if nothing is typed
    private void step(RoutesConfig routes, String name, String field, BiConsumer<ProblemMaker, Context> action) {
        routes.post(ONE + "/" + name, app.withUser((user, context) -> {
            ProblemMaker maker = unlocked(user, context);
            var _ = maker.stored();
            try {
                action.accept(maker, context);
            } catch (RefusalException e) {
                if (e.reason() == RefusalReason.INVALID && !field.isEmpty()) {
                    var form = new Form(Map.of(field, FormParams.field(context, field)));
                    form.complain(field, String.valueOf(e.getMessage()));
                    show(user, context.status(HttpStatus.UNPROCESSABLE_CONTENT), maker, form, false);
                    return;
                } else if (e.reason() != RefusalReason.CONFLICT) { // a second click just shows the current step
                    throw e;
                }
            }
            goOn(user, context, maker);
        }));
    }

    private void open(UserContext user, Context context) {
        ProblemMaker maker = unlocked(user, context);
        Map<String, String> values = new HashMap<>();
        FormParams.query(context, "dispute")
                .flatMap(SubmissionId::of)
                .flatMap(user.journal().history()::find)
                .filter(stored -> stored.submission().exercise().equals(ExerciseId.problem(maker.slug())))
                .ifPresent(stored -> disputeText(user, stored)
                        .ifPresent(text -> values.putAll(
                                Map.of("reason", text, "submission", stored.id().text()))));
        FormParams.query(context, "disputed").ifPresent(_ -> values.put("disputed", "yes"));
        show(user, context, maker, new Form(values), false);
    }

    private static Optional<String> disputeText(UserContext user, StoredSubmission stored) {
        Optional<Signature> signature = user.problems().of(stored).map(Problem::signature);
        Optional<Judgement.Failure> failure = stored.judgement()
                .filter(it -> !PastedProblem.Dispute.of(it).isEmpty())
                .flatMap(Judgement::failure);
        if (signature.isEmpty() || failure.isEmpty()) {
            return Optional.empty();
        }
        Optional<Judgement.Counterexample> smallest = failure.get().smallest();
        String input = smallest.map(Judgement.Counterexample::input)
                .or(failure.get()::input)
                .orElse("");
        String expected = smallest.map(Judgement.Counterexample::expected)
                .or(failure.get()::expected)
                .orElse("");
        return Optional.of("For %s, the tests expect %s. That's wrong, because "
                .formatted(
                        HumanFormat.truncate(
                                InputNotation.showInput(signature.get(), input).replace("\n", ", "), DISPUTED_MAX),
                        HumanFormat.truncate(expected, DISPUTED_MAX)));
    }

    private void await(UserContext user, Context context) {
        ProblemMaker maker = maker(user, context);
        if (maker.needsCheck()) {
            jobs.start(user, maker, false); // after a restart or an import
        }
        jobs.await(user, maker);
        show(user, context, maker, new Form(Map.of()), true);
    }

    private void show(UserContext user, Context context, ProblemMaker maker, Form typed, boolean opens) {
        // In this order, so that a job that ends now isn't mistaken for one that has stopped early.
        boolean isRunning = jobs.isRunning(user, maker);
        String error = isRunning ? "" : jobs.error(user, maker);
        boolean isBusy = isRunning || (error.isEmpty() && maker.needsCheck());
        PastedProblem stored = maker.stored();
        Optional<Problem> ready = user.problems().find(ExerciseId.problem(maker.slug()));
        var values = new HashMap<>(TypedExamples.form(stored.question(), ready.filter(Problem::hasOnlyExamples))
                .values());
        values.put("question", stored.question());
        values.putAll(typed.values());
        var form = new Form(values);
        values.keySet().stream()
                .filter(name -> !typed.complaint(name).isEmpty())
                .forEach(name -> form.complain(name, typed.complaint(name)));
        var view = new MakingView(
                maker.slug(),
                stored,
                ready,
                isBusy,
                error,
                jobs.shared().isolates(),
                app.model(user).server(),
                form,
                opens);
        app.show(context, "exercises/coding/pasting/making", view.title(), Section.PRACTICE, view);
    }

    private void useExamples(UserContext user, Context context) {
        ProblemMaker maker = unlocked(user, context);
        var form = new Form(Stream.of(TypedExamples.SIGNATURE, TypedExamples.EXAMPLES, TypedExamples.ANY_ORDER)
                .collect(Collectors.toMap(
                        name -> name, name -> FormParams.field(context, name).replace("\r\n", "\n"))));
        Optional<PastedPackage> made = TypedExamples.read(maker.stored().question(), form);
        if (made.isEmpty()) {
            show(user, context.status(HttpStatus.UNPROCESSABLE_CONTENT), maker, form, false);
            return;
        }
        maker.finish(made.get());
        context.redirect(ExerciseRegistry.address(ExerciseId.problem(maker.slug())), HttpStatus.SEE_OTHER);
    }

    private void dispute(UserContext user, Context context) {
        ProblemMaker maker = unlocked(user, context);
        var _ = maker.stored();
        ExerciseId id = ExerciseId.problem(maker.slug());
        StoredSubmission stored = SubmissionId.of(FormParams.field(context, "submission"))
                .flatMap(user.journal().history()::find)
                .filter(found -> found.submission().exercise().equals(id))
                .orElseThrow(() -> Refusals.invalid("No such submission", "That submission isn't for this question."));
        String reason = FormParams.field(context, "reason");
        boolean wantsFix = context.formParam("fix") != null;
        if (wantsFix) {
            maker.correct(HumanFormat.truncate(reason, ProblemMaker.WISH_MAX));
        }
        maker.dispute(stored.judgement().map(PastedProblem.Dispute::of).orElse(List.of()));
        user.practice().rateAgain(id);
        if (wantsFix && context.formParam("model") != null) {
            jobs.start(user, maker, true);
        }
        context.redirect(PastedProblems.address(maker.slug()) + "?disputed=yes", HttpStatus.SEE_OTHER);
    }

    private void delete(UserContext user, Context context) {
        ProblemMaker maker = unlocked(user, context);
        var _ = maker.stored();
        maker.pasted().entries().remove(maker.slug().text(), app.now());
        context.redirect(FormParams.address(PATH, Map.of("deleted", maker.slug().text())), HttpStatus.SEE_OTHER);
    }

    private void restore(UserContext user, Context context) {
        ProblemMaker maker = maker(user, context);
        maker.pasted().entries().restore(maker.slug().text(), app.now());
        var _ = maker.stored();
        context.redirect(PastedProblems.address(maker.slug()), HttpStatus.SEE_OTHER);
    }
}
