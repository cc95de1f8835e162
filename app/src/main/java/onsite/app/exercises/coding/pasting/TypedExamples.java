package onsite.app.exercises.coding.pasting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.text.RecordJson;
import onsite.catalog.Diagnostic;
import onsite.catalog.InputNotation;
import onsite.catalog.InputNotationException;
import onsite.catalog.PastedExamples;
import onsite.catalog.PastedPackage;
import onsite.exercise.AnswerCheckerType;
import onsite.exercise.Example;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Slug;
import onsite.exercise.TestAuthor;
import onsite.exercise.text.HumanFormat;

/// Makes a problem without a model, from a signature and examples that the candidate types.
final class TypedExamples {
    static final String SIGNATURE = "signature";
    static final String EXAMPLES = "examples";
    static final String ANY_ORDER = "any-order";

    private static final int SIGNATURE_MAX = 20_000;
    private static final int EXAMPLES_MAX = 20;
    private static final Slug UNNAMED = new Slug("pasted");

    /// Every problem has these. Nothing is judged by them, because nobody knows them.
    private static final String UNKNOWN =
            "difficulty: medium\ncategory: arrays-and-strings\ntopics: [arrays]\ncomplexity: {time: n, space: n}\n";

    private TypedExamples() {}

    /// The form as it starts: with the exercise so far, or else with the examples that the question labels.
    static Form form(String question, Optional<Problem> soFar) {
        if (soFar.isEmpty()) {
            return new Form(Map.of(
                    EXAMPLES,
                    PastedExamples.all(question).stream().map(Object::toString).collect(Collectors.joining("\n\n"))));
        }
        Problem problem = soFar.get();
        Signature signature = problem.signature();
        return new Form(Map.of(
                SIGNATURE, TypedSignature.show(signature),
                EXAMPLES,
                        problem.examples().stream()
                                .map(example -> block(signature, example))
                                .collect(Collectors.joining("\n\n")),
                ANY_ORDER, problem.checker() instanceof AnswerCheckerType.Unordered ? "yes" : ""));
    }

    /// Empty if the form has got a complaint.
    static Optional<PastedPackage> read(String question, Form form) {
        var statement = PastedStatement.of(question);
        String yaml;
        Signature signature;
        try {
            String declared = TypedSignature.toYaml(
                    HumanFormat.truncate(form.value(SIGNATURE), SIGNATURE_MAX), each -> fitsExamples(each, form));
            String name = statement.title().orElseGet(() -> name(signature(declared)));
            yaml = "name: " + RecordJson.write(name) + "\n" + UNKNOWN + declared + checker(declared, form);
            signature = PastedPackage.signature(yaml);
        } catch (IllegalArgumentException e) {
            form.complain(SIGNATURE, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
        try {
            String blocks = examples(form.value(EXAMPLES), signature).stream()
                    .map(example -> "\n\n```example\n" + block(signature, example) + "\n```")
                    .collect(Collectors.joining());
            var files = Map.of(PastedPackage.PROBLEM, yaml, PastedPackage.STATEMENT, statement.markdown() + blocks);
            var made = new PastedPackage(question, files, TestAuthor.CANDIDATE);
            List<Diagnostic> mistakes = made.read(UNNAMED).diagnostics();
            if (mistakes.isEmpty()) {
                return Optional.of(made);
            }
            form.complain(EXAMPLES, HumanFormat.capitalize(mistakes.getFirst().message()) + ".");
        } catch (IllegalArgumentException e) {
            form.complain(EXAMPLES, String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }

    private static Signature signature(String declared) {
        return PastedPackage.signature("name: Pasted\n" + UNKNOWN + declared);
    }

    private static String name(Signature signature) {
        return switch (signature) {
            case Signature.Function function -> function.method().name();
            case Signature.ClassOf type -> type.name();
        };
    }

    private static boolean fitsExamples(String declared, Form form) {
        try {
            return !examples(form.value(EXAMPLES), signature(declared)).isEmpty();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static String checker(String declared, Form form) {
        if (!form.value(ANY_ORDER).isEmpty()) {
            return "checker: unordered\n";
        }
        return Pattern.compile("-> [^\"]*double").matcher(declared).find() ? "checker: {tolerance: 1e-5}\n" : "";
    }

    /// They're labeled `Input` and `Output`, or written as in Onsite's statements, with blank lines between them.
    private static List<Example> examples(String text, Signature signature) {
        List<PastedExamples.Labeled> labeled = PastedExamples.labeled(text);
        if (labeled.isEmpty() && signature instanceof Signature.Function) {
            labeled = PastedExamples.all(text);
        }
        List<String> blocks = Stream.of(text.split("\\n\\s*\\n"))
                .filter(block -> !block.isBlank())
                .toList();
        int count = labeled.isEmpty() ? blocks.size() : labeled.size();
        if (count == 0 || count > EXAMPLES_MAX) {
            throw new IllegalArgumentException("Give 1 to 20 examples, each with “Input:” and “Output:”.");
        }
        List<Example> examples = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            try {
                examples.add(
                        labeled.isEmpty()
                                ? InputNotation.parseExample(signature, blocks.get(i))
                                : PastedExamples.read(labeled.get(i), signature));
            } catch (InputNotationException e) {
                throw new IllegalArgumentException("Example " + (i + 1) + ": " + e.sentence() + ".", e);
            }
        }
        return examples.stream().distinct().toList();
    }

    static String block(Signature signature, Example example) {
        String answer = InputNotation.showAnswer(signature, example.input(), example.answer());
        return signature instanceof Signature.ClassOf
                ? answer
                : InputNotation.showInput(signature, example.input()) + "\nanswer = " + answer;
    }
}
