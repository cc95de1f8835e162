package onsite.app.platform.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.catalog.InputNotation;
import onsite.catalog.PastedExamples;
import onsite.exercise.Example;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.TestAuthor;
import onsite.exercise.Type;

/// A problem's statement as a sequence of prose and examples. Ends with a description of its node types.
public record ProblemStatement(List<Block> blocks) {
    public sealed interface Block {
        record Prose(Html html) implements Block {}

        /// @param number 1-based
        /// @param id of the element that holds the input's text
        /// @param input in the same notation as custom input
        /// @param answer empty for a class, whose calls show their results beside them
        /// @param pictures from [ExamplePictures]
        /// @param isRepeat whether the prose already has it
        record Sample(
                int number,
                String id,
                String input,
                String shown,
                String answer,
                Html explanation,
                String pictures,
                boolean isRepeat)
                implements Block {}
    }

    public ProblemStatement {
        blocks = List.copyOf(blocks);
    }

    public static ProblemStatement of(Problem problem) {
        return of(problem, problem.statement());
    }

    /// @param text the part of the statement to show, from its beginning
    public static ProblemStatement of(Problem problem, String text) {
        boolean hasOwnTypes = !problem.driver(Language.JAVA).given().isEmpty();
        String whole = hasOwnTypes ? text : text + "\n\n" + nodes(problem.signature());
        return new ProblemStatement(Markdown.split(whole, Block.Prose::new, (code, before) -> {
            int index =
                    (int) before.stream().filter(Block.Sample.class::isInstance).count();
            boolean example = code.getInfo() != null && code.getInfo().strip().equals("example");
            return example && index < problem.examples().size()
                    ? Optional.of(sample(problem, index))
                    : Optional.empty();
        }));
    }

    /// Lets a list without spaces wrap after its commas, instead of inside a value.
    public static Html wrappable(String values) {
        return new Html(Html.escaped(values).text().replaceAll(",(?=\\S)", ",<wbr>"));
    }

    /// The examples that a pasted question already shows in its own words.
    private static List<Example> quoted(Problem problem) {
        if (!problem.testsBy().equals(Optional.of(TestAuthor.CANDIDATE))) {
            return List.of();
        }
        String markdown = problem.statement().split("```example", 2)[0];
        return PastedExamples.in(markdown.replaceAll("\\\\(.)", "$1"), problem.signature());
    }

    private static String nodes(Signature signature) {
        String written = switch (signature) {
            case Signature.Function function -> function.methods().toString();
            case Signature.ClassOf type -> type.constructor() + " " + type.methods();
        };
        String sentences = Stream.of(Type.Linked.values())
                .filter(node -> written.contains(node.toString()))
                .map(ProblemStatement::fields)
                .collect(Collectors.joining(" "));
        return sentences.isEmpty() ? "" : sentences + " In Go, these names are capitalized.";
    }

    private static String fields(Type.Linked node) {
        return switch (node) {
            case LIST_NODE ->
                "A `ListNode` has the fields `val` and `next`. Examples list the values, starting at the head.";
            case TREE_NODE ->
                "A `TreeNode` has the fields `val`, `left`, and `right`. Examples list the values level by level, with `null` for a missing child.";
            case GRAPH_NODE -> "A `GraphNode` has the fields `val` and `neighbors`, which is a list of nodes.";
            case RANDOM_NODE -> "A `RandomNode` has the fields `val`, `next`, and `random`.";
        };
    }

    private static Block.Sample sample(Problem problem, int index) {
        Example example = problem.examples().get(index);
        Signature signature = problem.signature();
        String input = InputNotation.showInput(signature, example.input());
        String answer = InputNotation.showAnswer(signature, example.input(), example.answer());
        boolean calls = signature instanceof Signature.ClassOf;
        return new Block.Sample(
                index + 1,
                "sample-" + (index + 1),
                input,
                calls ? answer : input,
                calls ? "" : answer,
                Markdown.render(example.explanation()),
                ExamplePictures.ofExample(problem, example),
                quoted(problem).contains(example));
    }
}
