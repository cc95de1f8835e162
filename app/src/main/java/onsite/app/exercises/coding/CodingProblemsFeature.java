package onsite.app.exercises.coding;

import io.javalin.http.Context;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.app.exercises.coding.pasting.PastedProblemPages;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.PracticeCode;
import onsite.app.platform.editor.EditorRoutes;
import onsite.app.platform.html.Tab;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.registry.PastedProblem;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.web.Routes;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.TeaserReader;
import onsite.catalog.guide.Roadmap;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.evidence.ExpectedTime;
import onsite.exercise.Category;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Agenda;
import onsite.judge.ProblemGrader;

/// Registers coding problems as an exercise type.
public final class CodingProblemsFeature implements Feature {
    private static final String PASTED = "Pasted questions";

    private static final PracticeMenuPlacement LISTING = PracticeMenuPlacement.CODING
            .inChapters(
                    ExerciseInfo::group,
                    Stream.concat(
                                    Stream.of(PASTED),
                                    PracticeMenuPlacement.CATEGORIES.stream().map(Category::label))
                            .toList())
            .linking(
                    new Tab("Lessons", "/lessons"),
                    new Tab("Your topics", "/roadmap"),
                    new Tab("Lists and notes", "/lists"),
                    new Tab("When to use which", "/approaches"),
                    new Tab("Paste a question", PastedProblemPages.PATH));

    private final LazyContent<List<ExerciseInfo>> listed =
            LazyContent.listing(ExerciseId.PROBLEM, content -> exercises(content.catalog()));

    @Override
    public ExercisesOfType exercisesOfType(LoadedContent content, Journal journal) {
        List<ExerciseInfo> ours = listed.of(content);
        var pasted = new PastedProblems(journal);
        var both = new SingleEntryCache<List<ExerciseInfo>>();
        Supplier<List<ExerciseInfo>> all = () -> {
            List<JournalEntry<PastedProblem>> entries = pasted.entries().current();
            return entries.isEmpty()
                    ? ours
                    : both.get(
                            entries,
                            () -> Stream.concat(
                                            ours.stream(),
                                            pasted.all().stream().map(problem -> exercise(problem, List.of())))
                                    .toList());
        };
        return new ExercisesOfType(ExerciseId.PROBLEM, "Problems", all, LISTING);
    }

    public static ExercisesOfType exercisesOfType(ProblemCatalog catalog) {
        List<ExerciseInfo> problems = exercises(catalog);
        return new ExercisesOfType(ExerciseId.PROBLEM, "Problems", () -> problems, LISTING);
    }

    private static List<ExerciseInfo> exercises(ProblemCatalog catalog) {
        List<Roadmap.Topic> roadmap =
                catalog.guide().roadmap().map(Roadmap::topics).orElse(List.of());
        return catalog.problems().values().stream()
                .map(problem -> exercise(problem, roadmap))
                .toList();
    }

    @Override
    public Optional<PracticeCode> practiceCode(AppContext app, Context request, ExerciseInfo exercise) {
        return exercise.id().is(ExerciseId.PROBLEM)
                ? Optional.of(editor(app).practiceCode(request, exercise))
                : Optional.empty();
    }

    @Override
    public Routes pages(AppContext app) {
        return editor(app);
    }

    private static EditorRoutes<Problem> editor(AppContext app) {
        return new EditorRoutes<>(
                app,
                ExerciseId.PROBLEM,
                new ProblemEditorAdapter(),
                (user, slug) -> user.problems().find(ExerciseId.problem(slug)).orElseThrow());
    }

    @Override
    public List<RoundKind> roundKinds() {
        return List.of(
                kind(RoundType.CODING).menu(10, "Coding").overMcp().build(),
                kind(RoundType.DEBUGGING).build(),
                RoundKind.builder(
                                LoopPhase.ASSESSMENT.id(),
                                ExerciseId.PROBLEM,
                                RoundType.CODING,
                                RoundLength.fixed(Round.typical(LoopPhase.ASSESSMENT)
                                        .getFirst()
                                        .minutes()))
                        .menu(15, LoopPhase.ASSESSMENT.label())
                        .draw(new ExerciseDraw.AsInLoop())
                        .measure(StandardMeasure.TESTS)
                        .build());
    }

    private static RoundKind.Builder kind(RoundType type) {
        return RoundKind.builder(type.id(), ExerciseId.PROBLEM, type, RoundLength.fixed(45))
                .draw(new ExerciseDraw.AsInLoop())
                .measure(StandardMeasure.CODING)
                .script(new ProblemScript(type == RoundType.CODING ? Agenda.CODING : Agenda.DEBUGGING));
    }

    @Override
    public Optional<Grader> grader(ExerciseId exercise, LoadedContent content, SharedProgramRunner shared) {
        return content.catalog().problem(exercise).map(problem -> new ProblemGrader(problem, shared::judge));
    }

    private static ExerciseInfo exercise(Problem problem, List<Roadmap.Topic> roadmap) {
        SequencedSet<String> topics = new LinkedHashSet<>(problem.topics());
        roadmap.stream()
                .filter(topic -> topic.problems().contains(problem.slug()))
                .forEach(topic -> topics.add(topic.id()));
        return new ExerciseInfo(
                ExerciseId.problem(problem.slug()),
                problem.name(),
                Stream.concat(
                                problem.aliases().stream(),
                                problem.similarTo().stream().map(task -> "Similar to " + task))
                        .toList(),
                problem.difficulty(),
                problem.testsBy().isPresent() ? PASTED : problem.category().label(),
                List.copyOf(topics),
                problem.testsBy().isPresent()
                        ? List.of(RoundType.CODING)
                        : List.of(RoundType.CODING, RoundType.DEBUGGING),
                ExpectedTime.of(problem.difficulty()),
                Optional.empty(),
                problem.statement(),
                problem.testsBy().isPresent()
                        ? ExerciseTeaser.NONE
                        : TeaserReader.read(problem.directory(), problem.directory())
                                .teaser(),
                Language.PROGRAMMING);
    }
}
