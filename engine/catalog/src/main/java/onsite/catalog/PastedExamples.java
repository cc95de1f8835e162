package onsite.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.exercise.Example;
import onsite.exercise.Signature;

/// Reads the examples of a pasted question. It refuses a value that it isn't sure of, because each becomes a test.
public final class PastedExamples {
    private static final Pattern INPUT = label("input|输入", "inputs|arguments|test ?case");
    private static final Pattern OUTPUT =
            label("output|输出", "outputs|expected|(?:expected )?(?:result|answer|returns?)");
    private static final Pattern EXPLANATION = label("explanation|解释", "note");
    private static final Pattern PROSE = Pattern.compile("[`*_\\s-]*+(?:\\p{L}++[`*,]*+ [`*]*+){2}\\p{L}");

    /// A remark in parentheses after a value, unless it allows another answer.
    private static final Pattern REMARK = Pattern.compile(
            "(?i)(?<=[\\w\\]}\"'”’`*]) ++\\((?!.*\\b(?:or|any|also|either|other|valid|accept\\w*+|possible)\\b)"
                    + "[^()\"'“‘]*+\\)\\.?$");

    private PastedExamples() {}

    /// An example as it's written.
    public record Labeled(String input, String output) {
        @Override
        public String toString() {
            return "Input: " + input + "\nOutput: " + output;
        }
    }

    /// Matches a word that a colon follows, or that has a line to itself, along with its Markdown and its number.
    ///
    /// @param leading words that are only a label at the start of a line
    private static Pattern label(String words, String leading) {
        String start = "^[ \\t]*+(?:(?:#++|[-+*•]|\\d++\\.) ++)?[*_`]{0,3}+";
        String adjective = "(?:(?:sample|example|expected|test) )?";
        String number = "(?: ?#?\\d{1,2})?[*_`]{0,3}+";
        String colon = " ?[:：](?:[*_`]{1,3}+(?=\\s|$)|\\*\\*)?";
        return Pattern.compile("(?im)" + start + adjective + "(?:" + words + "|" + leading + ")" + number
                + "(?:" + colon + "|[ \\t]*+$)"
                + "|(?<![\\p{L}\\d_*`\"'“‘(])[*_`]{0,3}+" + adjective + "(?:" + words + ")" + number + colon);
    }

    /// The labeled examples, or else those that are written as calls, with arrows or in a table.
    public static List<Labeled> all(String question) {
        List<Labeled> labeled = labeled(question);
        return labeled.isEmpty() ? UnlabeledExamples.in(PastedMessage.unwrapped(question)) : labeled;
    }

    /// The examples with the labels `Input` and `Output`, as most sites have them.
    public static List<Labeled> labeled(String question) {
        List<Labeled> found = new ArrayList<>();
        INPUT.splitAsStream(" \n" + PastedMessage.unwrapped(question)).skip(1).forEach(part -> {
            String[] halves = OUTPUT.split(withoutFences(part), 2);
            if (halves.length < 2) {
                return;
            }
            String input = halves[0].strip().replaceFirst("\\s*+(?:[-=]+>|[→|])$", "");
            String output = firstValue(EXPLANATION.split(halves[1], 2)[0].strip());
            boolean describesFormat =
                    PROSE.matcher(input).lookingAt() && PROSE.matcher(output).lookingAt();
            if (!input.isEmpty() && !output.isEmpty() && !describesFormat) {
                found.add(new Labeled(input, output));
            }
        });
        return found;
    }

    private static String withoutFences(String text) {
        return text.lines().filter(line -> !PastedMessage.isFence(line)).collect(Collectors.joining("\n"));
    }

    /// The first line, as many more as it takes to close its brackets, and any further lines of values. Those make
    /// the example fail to parse, instead of becoming a test with a part of its answer.
    private static String firstValue(String text) {
        List<String> value = new ArrayList<>();
        int depth = 0;
        for (String line : text.lines().map(String::strip).toList()) {
            boolean continues =
                    PastedLiterals.isValues(line) && !line.matches("\\d+\\.") || line.matches("(?i)or\\b.*");
            if (!value.isEmpty() && depth <= 0 && !continues) {
                break;
            }
            if (!line.isEmpty()) {
                value.add(line);
            }
            depth += PastedLiterals.depth(line);
        }
        return String.join("\n", value);
    }

    /// Those that fit the signature. The others may be in a format that only a reader understands, such as standard
    /// input.
    public static List<Example> in(String question, Signature signature) {
        List<Example> examples = new ArrayList<>();
        for (Labeled each : labeled(question)) {
            try {
                examples.add(read(each, signature));
            } catch (InputNotationException _) {
                // The candidate compares this one.
            }
        }
        return examples;
    }

    /// @throws InputNotationException if it doesn't fit the signature
    public static Example read(Labeled example, Signature signature) {
        List<String> inputs = InputNotation.parseInputs(signature, sample(signature), arguments(example, signature));
        String output = PastedLiterals.asJson(REMARK.matcher(example.output()).replaceFirst(""));
        if (inputs.size() > 1) {
            throw new InputNotationException(1, "expected one input for each output");
        }
        String input = inputs.getFirst();
        return switch (signature) {
            case Signature.Function _ ->
                InputNotation.parseExample(
                        signature, InputNotation.showInput(signature, input) + "\nanswer = " + output);
            case Signature.ClassOf type -> new Example(input, results(type, input, output), "");
        };
    }

    /// Takes the arguments out of a call of the function. A call of any other function isn't an example of it.
    private static String arguments(Labeled example, Signature signature) {
        String input = PastedLiterals.asJson(
                example.input().replaceFirst("^\\w++(?:\\(\\))?\\.(?!of|asList)(?=\\p{L}\\w*+\\()", ""));
        Matcher call = UnlabeledExamples.CALL.matcher(input);
        boolean isOwnCall = signature instanceof Signature.Function function
                && call.matches()
                && call.group(1)
                        .replace("_", "")
                        .equalsIgnoreCase(function.method().name().replace("_", ""));
        return isOwnCall ? call.group(2) : input;
    }

    /// Other sites begin the list with `null` for the constructor.
    private static String results(Signature.ClassOf type, String input, String output) {
        JsonNode calls = LimitedJsonParser.read(input).orElseThrow();
        if (!(LimitedJsonParser.read(output).orElse(null) instanceof ArrayNode results)) {
            throw new InputNotationException(1, "expected a list with the result of each call");
        }
        if (results.size() == calls.size()) {
            results.remove(0);
        }
        Optional<String> mismatch = JsonSignatureValidator.answerMismatch(type, calls, results);
        if (mismatch.isPresent()) {
            throw new InputNotationException(1, mismatch.get());
        }
        return CanonicalJson.results(type, calls, results);
    }

    private static String sample(Signature signature) {
        return signature instanceof Signature.Function function
                ? function.method().parameters().stream()
                        .map(parameter -> ExampleValues.literal(parameter.type()))
                        .collect(Collectors.joining(",", "[", "]"))
                : "[]";
    }
}
