package onsite.app.exercises.coding.pasting;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.modelclient.ReplyFormat;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedProblem.Conflict;
import onsite.app.platform.registry.PastedProblem.Step;
import onsite.app.platform.registry.PastedProblem.Work;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.catalog.Diagnostic;
import onsite.catalog.InputNotation;
import onsite.catalog.PackageReadResult;
import onsite.catalog.PastedPackage;
import onsite.catalog.file.Sha256Builder;
import onsite.exercise.ExerciseId;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Slug;
import onsite.exercise.TestAuthor;
import onsite.exercise.text.HumanFormat;
import onsite.judge.PastedProblemCheck.Result;
import onsite.runner.language.StarterCode;
import onsite.runner.sandbox.HostFailure;

/// Takes one pasted problem through its steps. A step that ends after the candidate has changed or deleted the problem
/// has no effect. Bad input is refused with a sentence.
///
/// @param turn lets one of a person's problems be checked at a time, so that nobody occupies every core
record ProblemMaker(PastedProblems pasted, Slug slug, SharedProgramRunner shared, Semaphore turn, InstantSource clock) {
    static final String NO_SANDBOX =
            "A model's tests only run in a sandbox, and this computer has none. Onsite can still run your code on the"
                    + " examples.";

    private static final int REPAIRS_MAX = 3;
    private static final int WISHES_MAX = 20;
    static final int WISH_MAX = 2_000;
    private static final int FEEDBACK_MAX = 4_000;

    PastedProblem stored() {
        return entry().orElseThrow(() -> Refusals.notFound("No such question", "This question doesn't exist."))
                .body();
    }

    private Optional<JournalEntry<PastedProblem>> entry() {
        return pasted.entries().find(slug.text()).filter(entry -> !entry.removed());
    }

    private Work require(Step step) {
        return stored().work()
                .filter(work -> work.step() == step)
                .orElseThrow(() -> Refusals.conflict("Already done", "This question is no longer at that step."));
    }

    /// Whether Onsite has to run something before anybody can go on. An imported exercise is checked here, too.
    boolean needsCheck() {
        PastedProblem stored = stored();
        if (stored.work().isPresent()) {
            return stored.work().get().step() == Step.CHECK && shared.isolates();
        }
        return pasted.find(ExerciseId.problem(slug))
                .map(problem -> problem.runsGeneratedCode()
                        && shared.isolates()
                        && shared.judge().pastedCheck().isDue(problem))
                .orElse(true);
    }

    static boolean needsModel(Work work) {
        return work.step() == Step.WRITE || work.step() == Step.SOLVE;
    }

    /// Takes every step that doesn't need the candidate. Blocks, perhaps for minutes.
    ///
    /// @param progress hears of each step before it begins
    void run(Optional<LanguageModelClient> model, Consumer<Step> progress) throws Unavailable, InterruptedException {
        while (entry().isPresent()) {
            Optional<Work> work = stored().work();
            if (needsCheck()) {
                progress.accept(Step.CHECK);
                checkInTurn();
            } else if (model.isPresent()
                    && work.filter(ProblemMaker::needsModel).isPresent()
                    && shared.isolates()) {
                progress.accept(work.get().step());
                String reply =
                        model.get().inBackground(ReplyFormat.TEXT).reply(List.of(ModelRequests.of(slug, work.get())));
                try {
                    accept(work.get(), reply, true);
                } catch (RefusalException e) {
                    advance(
                            work.get(),
                            repair(work.get(), work.get().step(), work.get().feedback() + "\n\n" + e.getMessage()));
                }
            } else {
                return;
            }
        }
    }

    /// Takes a reply that the candidate or an app brings.
    ///
    /// @param isNewConversation whether it comes from one that hasn't seen the reference
    void accept(String reply, boolean isNewConversation) {
        Work work = stored().work()
                .filter(ProblemMaker::needsModel)
                .orElseThrow(() -> Refusals.conflict("Already done", "This question isn't waiting for a reply."));
        accept(work, reply, isNewConversation);
    }

    private void accept(Work work, String reply, boolean isNewConversation) {
        boolean isAuthor = work.step() == Step.WRITE;
        if (reply.strip()
                .startsWith(ModelRequests.instructions(isAuthor ? "write.md" : "solve.md")
                        .substring(0, 40))) {
            throw Refusals.invalid("Not a reply", "That's the request. Paste the chat's reply to it.");
        }
        List<String> wanted = isAuthor ? PastedPackage.AUTHORED : PastedPackage.SOLVED;
        Map<String, String> files = ReplyFiles.read(reply, wanted);
        int declined = reply.indexOf(ModelRequests.DECLINED);
        if (files.isEmpty() && isAuthor && declined >= 0) {
            String reason =
                    reply.substring(declined + ModelRequests.DECLINED.length()).strip();
            advance(
                    work,
                    repair(work, Step.STOPPED, "The model found no coding task: " + HumanFormat.truncate(reason, 400)));
            return;
        }
        if (files.isEmpty()) {
            throw Refusals.invalid(
                    "No files",
                    "The reply has none of the files. Each needs a line such as “FILE: " + wanted.getFirst()
                            + "” above it.");
        }
        PastedPackage draft;
        try {
            draft = work.draft().with(files);
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Too long", e.getMessage() + ".");
        }
        if (!isAuthor && files.containsKey(PastedPackage.BRUTE_FORCE)) {
            draft = draft.with(isNewConversation ? TestAuthor.MODEL : TestAuthor.MODEL_IN_ONE_CONVERSATION);
        }
        advance(work, work.with(draft).at(Step.CHECK));
    }

    private void checkInTurn() throws InterruptedException {
        turn.acquire();
        try {
            if (entry().isPresent() && needsCheck()) {
                check();
            }
        } catch (IOException e) {
            throw Refusals.unavailable(
                    "Not checked",
                    HostFailure.behind(e)
                            .map(HostFailure::sentence)
                            .orElse("Onsite couldn't run its check: " + e.getMessage() + "."));
        } finally {
            turn.release();
        }
    }

    private void check() throws IOException, InterruptedException {
        PastedProblem stored = stored();
        if (stored.work().isEmpty()) {
            checkImported(stored);
            return;
        }
        Work work = stored.work().get();
        PackageReadResult read = work.draft().read(slug);
        if (read.problem().isEmpty()) {
            advance(work, repair(work, Step.WRITE, diagnostics(read)));
            return;
        }
        Problem problem = read.problem().get();
        boolean isConfirmed = work.confirmed().equals(task(problem));
        // Whoever solved another task can't confirm this one.
        Work current = isConfirmed ? work : work.with(work.draft().without(PastedPackage.SOLVED));
        Result result = shared.judge()
                .pastedCheck()
                .check(current.draft().read(slug).problem().orElseThrow());
        switch (result) {
            case Result.Unconfirmed _ ->
                advance(
                        work,
                        isConfirmed
                                ? repair(current, Step.SOLVE, "BruteForce.java is missing.")
                                : current.at(Step.CONFIRM));
            case Result.Fault(String sentence, boolean isSolvers) ->
                advance(
                        work,
                        repair(
                                current,
                                isSolvers ? Step.SOLVE : Step.WRITE,
                                isSolvers ? sentence : sentence + survivors(current, sentence)));
            case Result.Disagreement found -> advance(work, current.ask(conflict(problem, found)));
            case Result.Passed(List<String> survivors) -> {
                if (survivors.isEmpty() || work.strengthened()) {
                    change(stored, stored.finished(current.draft()));
                } else {
                    advance(
                            work,
                            current.asStrengthened().withFreshTries().repair(Step.WRITE, weakness(current, survivors)));
                }
            }
        }
    }

    private static String survivors(Work work, String fault) {
        List<String> named =
                PastedPackage.WRONG.stream().filter(fault::contains).toList();
        return named.isEmpty() ? "" : "\n\n" + weakness(work, named);
    }

    private static String weakness(Work work, List<String> survivors) {
        return "These programs were meant to be wrong, but they pass. Add a test that rejects each one that really is"
                + " wrong. If all of them are right, send Tests.java unchanged.\n\n"
                + ModelRequests.files(work.draft(), survivors);
    }

    /// An exercise that fails goes back to being a draft.
    private void checkImported(PastedProblem stored) throws IOException, InterruptedException {
        PastedPackage files = stored.ready().orElseThrow();
        PackageReadResult read = files.read(slug);
        Optional<String> fault = read.problem().isPresent()
                ? shared.judge().pastedCheck().fault(read.problem().get())
                : Optional.of(diagnostics(read));
        if (fault.isPresent()) {
            var work = Work.on(files.testsBy().runsGeneratedCode() ? files : blank(files.question()))
                    .asConfirmed(read.problem().map(ProblemMaker::task).orElse(""));
            change(
                    stored,
                    new PastedProblem(
                            Optional.empty(), Optional.of(repair(work, Step.STOPPED, fault.get())), stored.disputes()));
        }
    }

    private static PastedPackage blank(String question) {
        return new PastedPackage(question, Map.of(), TestAuthor.MODEL);
    }

    private static String diagnostics(PackageReadResult read) {
        return read.diagnostics().stream().map(Diagnostic::toString).collect(Collectors.joining("\n"));
    }

    /// A hash of what the candidate confirms.
    private static String task(Problem problem) {
        return new Sha256Builder()
                .add(problem.statement())
                .add(StarterCode.of(problem, Language.JAVA))
                .add(problem.interview().clarifications().toString())
                .hex();
    }

    private static Conflict conflict(Problem problem, Result.Disagreement found) {
        Signature signature = problem.signature();
        return new Conflict(
                InputNotation.showInput(signature, found.input()),
                InputNotation.showAnswer(signature, found.input(), found.reference()),
                InputNotation.showAnswer(signature, found.input(), found.bruteForce()));
    }

    private static Work repair(Work work, Step step, String why) {
        int limit = why.contains("\nFILE: ") ? PastedPackage.FILE_MAX : FEEDBACK_MAX;
        return work.repair(
                work.repairs() < REPAIRS_MAX ? step : Step.STOPPED, HumanFormat.truncate(why.strip(), limit));
    }

    void confirm() {
        Work work = require(Step.CONFIRM);
        Optional<Problem> problem = work.draft().read(slug).problem();
        advance(
                work,
                problem.map(it -> work.asConfirmed(task(it)).withFreshTries().at(Step.SOLVE))
                        .orElseGet(() -> work.at(Step.CHECK)));
    }

    /// Has the author change a draft or a finished exercise.
    void correct(String text) {
        String wish = text.strip();
        if (wish.isEmpty() || wish.length() > WISH_MAX) {
            throw Refusals.invalid("Invalid correction", "Say what should be different, in up to 2,000 characters.");
        }
        PastedProblem stored = stored();
        Work work = stored.work().orElseGet(() -> reopen(stored.ready().orElseThrow()));
        change(stored, stored.with(withWish(work, wish).repair(Step.WRITE, "Apply the candidate's last correction.")));
    }

    private static Work withWish(Work work, String wish) {
        if (work.wishes().size() >= WISHES_MAX) {
            throw Refusals.invalid(
                    "Too many corrections", "You've made 20 corrections. Edit the question instead, and start over.");
        }
        return work.withWish(wish).withFreshTries();
    }

    private Work reopen(PastedPackage ready) {
        return ready.testsBy().runsGeneratedCode()
                ? Work.on(ready)
                        .asConfirmed(ready.read(slug)
                                .problem()
                                .map(ProblemMaker::task)
                                .orElse(""))
                : Work.on(blank(ready.question()));
    }

    /// The candidate's answer to a [Conflict].
    enum Decision implements KebabCaseEnum {
        FIRST,
        SECOND,
        UNSURE
    }

    void decide(Decision decision) {
        Work work = require(Step.DECIDE);
        Conflict conflict = work.conflict().orElseThrow();
        String input = "For the input " + conflict.input().replace("\n", ", ");
        Work next = switch (decision) {
            case FIRST ->
                work.withFreshTries()
                        .repair(
                                Step.SOLVE,
                                input
                                        + ", the candidate says that the answer is %s. BruteForce.java returns %s."
                                                .formatted(conflict.reference(), conflict.bruteForce()));
            case SECOND ->
                withWish(work, input + ", the answer is " + conflict.bruteForce() + ".")
                        .repair(
                                Step.WRITE,
                                "Solution.java returns " + conflict.reference()
                                        + " for the input of the last correction. Fix the solutions, and the statement"
                                        + " if it's unclear.");
            case UNSURE ->
                work.withFreshTries()
                        .repair(Step.WRITE, input + """
                            , Solution.java returns %s, but a brute force that was written from the statement returns %s. If your \
                            solutions are wrong, fix them. If this input isn't allowed, have valid reject it. Otherwise, make the \
                            statement clearer, and add this input as an example.\
                            """.formatted(conflict.reference(), conflict.bruteForce()));
        };
        advance(work, next);
    }

    void retry() {
        Work work = require(Step.STOPPED);
        advance(work, work.withFreshTries().at(work.draft().files().isEmpty() ? Step.WRITE : Step.CHECK));
    }

    /// Starts over. The exercise so far stays until the new one is ready.
    void reword(String question) {
        PastedProblem stored = stored();
        change(stored, stored.with(Work.on(blank(PastedText.question(question)))));
    }

    /// Drops the unfinished version of an exercise.
    void discard() {
        PastedProblem stored = stored();
        stored.ready().ifPresent(ready -> change(stored, stored.finished(ready)));
    }

    void dispute(List<PastedProblem.Dispute> tests) {
        if (tests.isEmpty()) {
            throw Refusals.invalid("Nothing to dispute", "This submission didn't fail on a test.");
        }
        pasted.journal().inTransaction(() -> change(stored(), stored().withDisputes(tests)));
    }

    void finish(PastedPackage examples) {
        PastedProblem stored = stored();
        change(stored, stored.finished(examples));
    }

    private void advance(Work from, Work to) {
        entry().map(JournalEntry::body)
                .filter(stored -> stored.work().equals(Optional.of(from)))
                .ifPresent(stored -> change(stored, stored.with(to)));
    }

    private void change(PastedProblem from, PastedProblem to) {
        pasted.journal().inTransaction(() -> {
            if (entry().filter(entry -> entry.body().equals(from)).isPresent()) {
                pasted.entries().put(slug.text(), to, clock.instant());
            }
        });
    }
}
