package onsite.judge.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.runner.language.LanguageRegistry;
import onsite.runner.language.SourceSyntax;

/// A submission's code with comments and literals blanked out, and its functions.
///
/// @param bare the blanked code
/// @param functions in source order
public record SourceText(String bare, List<Function> functions) {
    private static final Pattern CLASS_OR_BRACE = Pattern.compile("\\b(?:class|struct)\\s+(\\w+)|[{}]");
    private static final Pattern UNINDENTED = Pattern.compile("(?m)^(?:class\\s+(\\w+)|\\w)");

    public SourceText {
        functions = List.copyOf(functions);
    }

    /// @param parameters their names, without `self`
    /// @param body everything up to the next function
    /// @param start its offset in the code
    public record Function(String name, List<String> parameters, String body, int start) {
        public Function {
            parameters = List.copyOf(parameters);
        }
    }

    public static SourceText of(Submission submission) {
        SourceSyntax syntax = LanguageRegistry.of(submission.language()).syntax();
        String bare = syntax.blank().apply(String.join("\n", submission.files().values()));
        List<MatchResult> heads = syntax.function().matcher(bare).results().toList();
        var functions = new ArrayList<Function>();
        for (int i = 0; i < heads.size(); i++) {
            int end = i + 1 < heads.size() ? heads.get(i + 1).start() : bare.length();
            List<String> groups = IntStream.rangeClosed(1, heads.get(i).groupCount())
                    .mapToObj(heads.get(i)::group)
                    .filter(Objects::nonNull)
                    .toList();
            functions.add(new Function(
                    groups.getFirst(),
                    parameters(groups.getLast(), syntax),
                    bare.substring(heads.get(i).end(), end),
                    heads.get(i).start()));
        }
        return new SourceText(bare, functions);
    }

    /// The name of the top-level class that has this function as a method, if any.
    public Optional<String> classOf(Function function, Language language) {
        String before = bare.substring(0, function.start() + 1);
        return language == Language.PYTHON ? openClassByIndentation(before) : openClassByBraces(before);
    }

    private static Optional<String> openClassByIndentation(String code) {
        return UNINDENTED.matcher(code).results().reduce((_, later) -> later).map(line -> line.group(1));
    }

    private static Optional<String> openClassByBraces(String code) {
        Optional<String> name = Optional.empty();
        int depth = 0;
        for (MatchResult token : CLASS_OR_BRACE.matcher(code).results().toList()) {
            if (token.group().equals("{")) {
                depth++;
            } else if (token.group().equals("}")) {
                depth--;
            }
            if (depth == 0) {
                name = Optional.ofNullable(token.group(1));
            }
        }
        return depth == 1 ? name : Optional.empty();
    }

    private static List<String> parameters(String text, SourceSyntax syntax) {
        var names = new ArrayList<String>();
        for (String part :
                text.replaceAll("<(?:[^<>]|<[^<>]*>)*>|\\[[^\\]]*]", " ").split(",")) {
            String[] words = part.replaceAll("(?s)(?<!:):(?!:).*|=.*", "")
                    .replaceAll("[*&]", " ")
                    .strip()
                    .split("\\s+");
            String name = words[syntax.typeFirst() ? words.length - 1 : 0];
            if (!name.isEmpty() && !name.equals("self")) {
                names.add(name);
            }
        }
        return names;
    }
}
