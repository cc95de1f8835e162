package onsite.judge.tests;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.judge.targeted.MarkerInputs;
import onsite.judge.targeted.PaddedInputs;
import onsite.judge.targeted.PaddedInputs.Recipe;
import onsite.runner.wire.Json;

/// Selects the tests that `onsite.judge.targeted` derives from a problem's other tests. All count for the verdict.
final class TargetedTests {

    private static final int SEEN_CHARACTERS_MAX = 1_000;
    private static final int SOURCE_CHARACTERS_MAX = 250;
    private static final int ANSWER_CHARACTERS_MAX = 5_000;

    private static final int MARKER_TRIES = 600;
    private static final int MARKERS_MAX = 120;

    private static final int PADDING_TRIES = 300;
    private static final int SHORT_MAX = 24;

    /// Beyond the first or last hundred elements, and beyond a thousand.
    private static final List<Longer> LONGER = List.of(new Longer(130, 4), new Longer(2_100, 2));

    /// The candidates for each longer test, since the small input may stop mattering.
    private static final int LONGER_TRIES = 3;

    private record Longer(int length, int count) {}

    private record Padded(Recipe recipe, String input, String fillerOnly) {
        Padded(Recipe recipe, int length) {
            this(
                    recipe,
                    recipe.padded(length).toString(),
                    recipe.fillerOnly(length).toString());
        }
    }

    private final Problem problem;
    private final TestSuitePool suites;
    private final TestCaseCache.Reference reference;

    /// The reference's answer to each valid input that was tried.
    private final Map<String, String> answers = new HashMap<>();

    TargetedTests(Problem problem, TestSuitePool suites, TestCaseCache.Reference reference) {
        this.problem = problem;
        this.suites = suites;
        this.reference = reference;
    }

    /// @param others the tests that count for a verdict
    List<TestCase> from(List<TestCase> others) throws IOException, InterruptedException, BrokenPackageException {
        var markers = new MarkerInputs(problem.signature());
        var sources = new ArrayList<JsonNode>();
        for (TestCase test : others) {
            if (test.input().length() <= SEEN_CHARACTERS_MAX && !test.isSized() && isPlain(test.input())) {
                JsonNode input = Json.MAPPER.readTree(test.input());
                markers.see(input);
                if (isSource(test)) {
                    sources.add(input);
                }
            }
        }
        List<String> marked = usable(
                        markers.from(sources, MARKER_TRIES).stream().map(JsonNode::toString))
                .stream()
                .limit(MARKERS_MAX)
                .toList();
        List<Padded> candidates = padding(others).from(sources, PADDING_TRIES).stream()
                .map(recipe -> new Padded(recipe, recipe.shortLength()))
                .toList();
        answer(Stream.concat(marked.stream(), usable(inputs(candidates)).stream()));
        List<Padded> shorter = select(candidates, SHORT_MAX);

        var tests = new ArrayList<TestCase>();
        marked.forEach(input -> add("unusual values", input, tests));
        for (Padded each :
                Stream.concat(shorter.stream(), longer(shorter).stream()).toList()) {
            add(each.recipe().isAtEnd() ? "decided at the end" : "decided at the start", each.input(), tests);
        }
        return tests;
    }

    /// Edge cases may take long to answer, and so may inputs whose numbers were scaled up.
    private static boolean isSource(TestCase test) {
        boolean isQuick = test.kind() == TestCase.Kind.RANDOM || SmallInputTests.isTiny(test);
        return isQuick && test.input().length() <= SOURCE_CHARACTERS_MAX;
    }

    /// Whether every JSON writer writes its characters the same way.
    private static boolean isPlain(String input) {
        return input.chars().allMatch(character -> character >= ' ' && character <= '~') && !input.contains("\\u");
    }

    private PaddedInputs padding(List<TestCase> others) throws IOException {
        if (!(problem.signature() instanceof Signature.Function function)) {
            return new PaddedInputs(List.of());
        }
        var padding = new PaddedInputs(function.method().parameters());
        // Every language runs these tests, so the one with the smallest inputs sets their length.
        for (List<TestCase> family :
                TestCaseCache.families(TestCaseCache.inLanguage(problem, Language.PYTHON, others))) {
            if (family.getFirst().kind() == TestCase.Kind.SCALE) {
                padding.see(
                        Json.MAPPER.readTree(family.getFirst().input()),
                        Json.MAPPER.readTree(family.getLast().input()));
            }
        }
        return padding;
    }

    /// Repeats some recipes with more filler, unless their answers grow with it.
    private List<Padded> longer(List<Padded> shorter) throws IOException, InterruptedException, BrokenPackageException {
        Map<Longer, List<Padded>> candidates = new LinkedHashMap<>();
        int reached = 0;
        for (Longer longer : LONGER) {
            int least = reached;
            candidates.put(
                    longer,
                    shorter.stream()
                            .filter(each ->
                                    answers.getOrDefault(each.input(), "").length()
                                            <= 2 * each.input().length())
                            .map(Padded::recipe)
                            .filter(recipe -> recipe.lengthMax() > Math.max(least, recipe.shortLength()))
                            .limit((long) LONGER_TRIES * longer.count())
                            .map(recipe -> new Padded(
                                    recipe, Math.clamp(longer.length(), recipe.shortLength(), recipe.lengthMax())))
                            .toList());
            reached = longer.length();
        }
        answer(usable(candidates.values().stream().flatMap(TargetedTests::inputs)).stream());
        var selected = new ArrayList<Padded>();
        candidates.forEach((longer, some) -> selected.addAll(select(some, longer.count())));
        return selected;
    }

    private static Stream<String> inputs(Collection<Padded> padded) {
        return padded.stream().flatMap(each -> Stream.of(each.input(), each.fillerOnly()));
    }

    /// Keeps those whose answer depends on the small input, alternating between the ends and the fillers.
    private List<Padded> select(List<Padded> candidates, int count) {
        Map<String, List<Padded>> groups = new LinkedHashMap<>();
        for (PaddedInputs.Filler filler : PaddedInputs.Filler.values()) {
            groups.put(filler + " " + true, new ArrayList<>());
            groups.put(filler + " " + false, new ArrayList<>());
        }
        for (Padded each : candidates) {
            String answer = answers.get(each.input());
            if (answer != null && !answer.equals(answers.get(each.fillerOnly()))) {
                groups.computeIfAbsent(
                                each.recipe().filler() + " " + each.recipe().isAtEnd(), _ -> new ArrayList<>())
                        .add(each);
            }
        }
        var selected = new ArrayList<Padded>();
        for (int round = 0; round < count; round++) {
            for (List<Padded> group : groups.values()) {
                if (round < group.size() && selected.size() < count) {
                    selected.add(group.get(round));
                }
            }
        }
        return selected;
    }

    private List<String> usable(Stream<String> inputs)
            throws IOException, InterruptedException, BrokenPackageException {
        return suites.withinKnownTask(problem, inputs.distinct().toList());
    }

    private void answer(Stream<String> inputs) throws IOException, InterruptedException, BrokenPackageException {
        Set<String> distinct = new LinkedHashSet<>(inputs.toList());
        if (!distinct.isEmpty()) {
            var next = reference.answer(problem, List.copyOf(distinct)).iterator();
            distinct.forEach(input -> answers.put(input, next.next()));
        }
    }

    private void add(String name, String input, List<TestCase> tests) {
        String answer = answers.get(input);
        if (answer != null && answer.length() <= ANSWER_CHARACTERS_MAX) {
            tests.add(new TestCase(TestCase.Kind.SHAPE, name + " " + (tests.size() + 1), 0, input, answer));
        }
    }
}
