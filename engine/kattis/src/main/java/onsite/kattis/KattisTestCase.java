package onsite.kattis;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// One test: its input and answer files, and its arguments.
///
/// @param name the path under `data/` without the extension, such as `secret/group1/03`
/// @param arguments of the submission
/// @param validatorArguments of the output validators by name; the empty name is the default
/// @param inputArguments the same for the input validators
record KattisTestCase(
        String name,
        boolean sample,
        Path input,
        Path answer,
        List<String> arguments,
        Map<String, List<String>> validatorArguments,
        Map<String, List<String>> inputArguments)
        implements TestTreeNode {
    KattisTestCase {
        arguments = List.copyOf(arguments);
        validatorArguments = Map.copyOf(validatorArguments);
        inputArguments = Map.copyOf(inputArguments);
    }

    List<String> validatorArguments(String validator) {
        return of(validatorArguments, validator);
    }

    List<String> inputArguments(String validator) {
        return of(inputArguments, validator);
    }

    private static List<String> of(Map<String, List<String>> arguments, String validator) {
        List<String> own = arguments.get(validator);
        return own != null ? own : arguments.getOrDefault("", List.of());
    }
}
