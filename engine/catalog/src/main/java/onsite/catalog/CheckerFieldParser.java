package onsite.catalog;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.YamlValue;
import onsite.exercise.AnswerCheckerType;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Method;
import onsite.exercise.Type;

/// Parses the `checker` field of `problem.yaml`, and checks that it suits the answer's type.
final class CheckerFieldParser {
    private static final Pattern NUMBER = Pattern.compile("[0-9]*\\.?[0-9]+([eE]-?[0-9]{1,3})?");
    private static final List<String> WORDS = List.of("exact", "unordered", "any-valid");

    private CheckerFieldParser() {}

    static Optional<AnswerCheckerType> read(YamlValue value, Optional<Signature> signature) {
        Optional<AnswerCheckerType> checker = value.isMapping() ? mapping(value) : word(value);
        return checker.filter(c -> signature.isEmpty() || suits(value, c, signature.get()));
    }

    private static Optional<AnswerCheckerType> word(YamlValue value) {
        Optional<String> text = value.text();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return switch (text.get()) {
            case "exact" -> Optional.of(new AnswerCheckerType.Exact());
            case "unordered" -> Optional.of(new AnswerCheckerType.Unordered());
            case "any-valid" -> Optional.of(new AnswerCheckerType.AnyValid());
            default -> {
                value.mistake(ErrorText.quoted(text.get())
                        + " is not a checker: write exact, unordered, any-valid or {tolerance: 1e-6}"
                        + ErrorText.suggestion(text.get(), WORDS));
                yield Optional.empty();
            }
        };
    }

    private static Optional<AnswerCheckerType> mapping(YamlValue value) {
        var fields = value.entries(List.of("tolerance", "exactExceptFor"));
        Optional<YamlValue> tolerance = fields.map(entries -> entries.get("tolerance"));
        Optional<YamlValue> formerName = fields.map(entries -> entries.get("exactExceptFor"));
        if (formerName.isEmpty()) {
            return tolerance(value, tolerance);
        }
        tolerance.ifPresent(field -> field.mistake("an exact checker has no tolerance: remove it"));
        return Optional.of(new AnswerCheckerType.Exact(formerName.get().text()));
    }

    private static Optional<AnswerCheckerType> tolerance(YamlValue value, Optional<YamlValue> field) {
        if (field.isEmpty()) {
            value.mistake("tolerance is missing: write tolerance: 1e-6");
        }
        return field.flatMap(number ->
                number.text().flatMap(text -> number.built(() -> new AnswerCheckerType.Tolerance(parsed(text)))));
    }

    private static double parsed(String text) {
        if (!NUMBER.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    ErrorText.quoted(text) + " is not a tolerance: write a number between 0 and 1, like 1e-6");
        }
        return Double.parseDouble(text);
    }

    private static boolean suits(YamlValue value, AnswerCheckerType checker, Signature signature) {
        String reason = switch (checker) {
            case AnswerCheckerType.AnyValid _ -> "";
            case AnswerCheckerType.Exact(Optional<String> exceptFor) ->
                exceptFor.isEmpty() || exceptFor.equals(otherName(signature))
                        ? ""
                        : "exactExceptFor needs a function with that other name: write knownAs: " + exceptFor.get();
            case AnswerCheckerType.Unordered unordered ->
                isList(signature)
                        ? ""
                        : "unordered needs a function that returns an array or a list: write exact or any-valid";
            case AnswerCheckerType.Tolerance tolerance ->
                hasDouble(signature) ? "" : "a tolerance needs an answer with double in it: write exact";
        };
        if (!reason.isEmpty()) {
            value.mistake(reason);
        }
        return reason.isEmpty();
    }

    private static Optional<String> otherName(Signature signature) {
        return signature instanceof Signature.Function function
                ? function.method().knownAs()
                : Optional.empty();
    }

    private static boolean isList(Signature signature) {
        return signature instanceof Signature.Function function
                && (function.answerType() instanceof Type.ArrayOf || function.answerType() instanceof Type.ListOf);
    }

    private static boolean hasDouble(Signature signature) {
        return switch (signature) {
            case Signature.Function function -> hasDouble(function.answerType());
            case Signature.ClassOf type ->
                type.methods().stream().map(Method::result).anyMatch(CheckerFieldParser::hasDouble);
        };
    }

    private static boolean hasDouble(Type type) {
        return switch (type) {
            case Type.ArrayOf(Type element) -> hasDouble(element);
            case Type.ListOf(Type element) -> hasDouble(element);
            case Type.Scalar scalar -> scalar == Type.Scalar.DOUBLE;
            case Type.Linked linked -> false;
            case Type.Nothing nothing -> false;
        };
    }
}
