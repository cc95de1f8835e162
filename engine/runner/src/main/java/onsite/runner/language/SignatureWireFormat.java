package onsite.runner.language;

import java.util.Optional;
import java.util.stream.Collectors;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;

/// Writes a signature in the format that the workers read: a keyword, then one line for each part.
/// A `knownAs` name comes first, as in `isValid|validBrackets(text: string) -> boolean`.
public final class SignatureWireFormat {
    private SignatureWireFormat() {}

    public static String of(Signature signature) {
        return switch (signature) {
            case Signature.Function(Signature.Method method, Signature.Answer answer) ->
                "function\n" + answer + "\n" + line(method);
            case Signature.ClassOf type ->
                "class\n"
                        + prefix(type.knownAs())
                        + type.name()
                        + "\n"
                        + type.constructor().stream().map(Parameter::toString).collect(Collectors.joining(", "))
                        + "\n"
                        + type.methods().size()
                        + "\n"
                        + type.methods().stream().map(SignatureWireFormat::line).collect(Collectors.joining());
        };
    }

    private static String line(Signature.Method method) {
        return prefix(method.knownAs()) + method + "\n";
    }

    private static String prefix(Optional<String> knownAs) {
        return knownAs.map(name -> name + "|").orElse("");
    }
}
