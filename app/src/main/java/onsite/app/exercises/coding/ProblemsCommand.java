package onsite.app.exercises.coding;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.ProblemFinder;
import onsite.app.platform.context.Feature;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.platform.problemlists.ExerciseSearch;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Problem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "problems", description = "Lists the problems.")
public final class ProblemsCommand implements Runnable {
    private static final int OTHERS = 8;
    private static final int SLUG_WIDTH = 34;
    private static final int DIFFICULTY_WIDTH = 8;

    private final CommandContext context;

    @Parameters(
            paramLabel = "WORD",
            arity = "0..*",
            description = "search names, topics and text, such as number of islands")
    private List<String> words = List.of();

    @Option(names = "--topic", paramLabel = "T", description = "only problems on this topic")
    private String topic = "";

    @Option(names = "--difficulty", paramLabel = "D", description = "easy, medium or hard")
    private String difficulty = "";

    @Option(names = "--random", description = "pick one at random, unsolved if possible")
    private boolean random;

    @Option(names = "--json", description = "print one JSON list")
    private boolean json;

    public ProblemsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        if (!difficulty.isEmpty() && Difficulty.of(difficulty).isEmpty()) {
            throw new BadInputException("'" + difficulty + "' isn't a difficulty. Use easy, medium or hard.");
        }
        LoadedContent content = context.loadContent();
        ProblemCatalog catalog = content.catalog();
        SortedSet<String> topics = new TreeSet<>();
        catalog.problems().values().forEach(problem -> topics.addAll(problem.topics()));
        if (!topic.isEmpty() && !topics.contains(topic)) {
            throw new BadInputException(
                    "No problem has the topic '%s'. Use one of %s.".formatted(topic, String.join(", ", topics)));
        }
        Optional<CuratedProblemList> list =
                CuratedProblemList.named(CuratedProblemList.of(content), String.join(" ", words));
        boolean searches = !words.isEmpty() && list.isEmpty();
        List<ExerciseInfo> found = searches ? find(content) : List.of();
        Stream<Problem> candidates;
        if (searches) {
            candidates = found.stream()
                    .filter(each -> each.id().is(ExerciseId.PROBLEM))
                    .map(each -> catalog.problem(each.id())
                            .orElseGet(() -> new ProblemFinder(context)
                                    .bySlug(each.id().slug().text())));
        } else {
            candidates = catalog.problems().values().stream()
                    .filter(problem -> list.isEmpty() || list.get().has(problem));
        }
        List<Problem> chosen = candidates
                .filter(problem -> topic.isEmpty() || problem.topics().contains(topic))
                .filter(problem ->
                        difficulty.isEmpty() || problem.difficulty().id().equals(difficulty))
                .toList();
        print(random ? anyOf(chosen) : chosen);
        if (!json && !random) {
            found.stream()
                    .filter(exercise -> !exercise.id().is(ExerciseId.PROBLEM))
                    .limit(OTHERS)
                    .forEach(this::print);
        }
        if (!catalog.packageDiagnostics().isEmpty()) {
            context.err()
                    .println("Some problems are missing because of mistakes in their files. To see the mistakes, run"
                            + " ./onsite content check.");
        }
    }

    private List<ExerciseInfo> find(LoadedContent content) {
        try (Store store = context.openStore()) {
            return ExerciseSearch.find(
                    Feature.exercises(context.features(), content, store.journal()), String.join(" ", words));
        }
    }

    /// Prints an exercise of another type, below the problems.
    private void print(ExerciseInfo exercise) {
        String id = TextLayout.padded(exercise.id().text(), SLUG_WIDTH) + " ";
        context.out().println(id + TextLayout.cut(exercise.name(), Math.max(10, Terminal.WIDTH - id.length())));
    }

    private List<Problem> anyOf(List<Problem> problems) {
        SubmissionProgress progress;
        try (Store store = context.openStore()) {
            progress = SubmissionProgress.of(store.journal().history().standings());
        }
        List<Problem> unsolved = problems.stream()
                .filter(problem -> !progress.solved(problem.slug()))
                .toList();
        List<Problem> some = unsolved.isEmpty() ? problems : unsolved;
        return some.isEmpty()
                ? some
                : List.of(some.get(RandomGenerator.getDefault().nextInt(some.size())));
    }

    private void print(List<Problem> problems) {
        var terminal = context.terminal();
        if (json) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            problems.forEach(problem -> list.add(ProblemJson.summary(problem)));
            terminal.out().println(list);
            return;
        }
        for (Problem problem : problems) {
            String start = TextLayout.padded(problem.slug().text(), SLUG_WIDTH)
                    + " "
                    + TextLayout.padded(problem.difficulty().id(), DIFFICULTY_WIDTH);
            String topics =
                    TextLayout.cut(String.join(", ", problem.topics()), Math.max(10, Terminal.WIDTH - start.length()));
            terminal.out().println((start + terminal.paint().faint(topics)).stripTrailing());
        }
        terminal.out().println(problems.size() == 1 ? "1 problem" : problems.size() + " problems");
    }
}
