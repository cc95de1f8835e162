package onsite.judge.source;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.harness.SourceBlanker;

/// A submission's code with comments and literals blanked out, and its functions.
///
/// @param bare the blanked code
/// @param functions in source order
public record SourceText(String bare, List<Function> functions) {
    private static final Pattern PYTHON_ASIDE = Pattern.compile(
            "#[^\\n]*|\"\"\".*?\"\"\"|'''.*?'''|\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'",
            Pattern.DOTALL);

    private static final Pattern PYTHON = Pattern.compile("\\bdef\\s+(\\w+)\\s*\\(([^)]*)\\)");
    private static final Pattern GO = Pattern.compile("\\bfunc\\s+(?:\\([^)]*\\)\\s*)?(\\w+)\\s*\\(([^)]*)\\)");
    private static final Pattern JAVA =
            Pattern.compile("[\\w>\\]]\\s+(\\w+)\\s*\\(([^()]*)\\)\\s*(?:throws[\\w\\s,.]+)?\\{");

    public SourceText {
        functions = List.copyOf(functions);
    }

    /// @param parameters their names, without `self`
    /// @param body everything up to the next function
    public record Function(String name, List<String> parameters, String body) {
        public Function {
            parameters = List.copyOf(parameters);
        }
    }

    public static SourceText of(Submission submission) {
        Language language = submission.language();
        String source = String.join("\n", submission.files().values());
        String bare = switch (language) {
            case JAVA -> SourceBlanker.java(source);
            case GO -> SourceBlanker.go(source);
            case PYTHON -> blanked(PYTHON_ASIDE, source);
        };
        Pattern head = switch (language) {
            case JAVA -> JAVA;
            case GO -> GO;
            case PYTHON -> PYTHON;
        };
        List<MatchResult> heads = head.matcher(bare).results().toList();
        var functions = new ArrayList<Function>();
        for (int i = 0; i < heads.size(); i++) {
            int end = i + 1 < heads.size() ? heads.get(i + 1).start() : bare.length();
            functions.add(new Function(
                    heads.get(i).group(1),
                    parameters(heads.get(i).group(2), language),
                    bare.substring(heads.get(i).end(), end)));
        }
        return new SourceText(bare, functions);
    }

    /// Replaces the pattern's matches with spaces, preserving line numbers.
    static String blanked(Pattern pattern, String code) {
        return pattern.matcher(code).replaceAll(found -> found.group().replaceAll("[^\\n]", " "));
    }

    private static List<String> parameters(String text, Language language) {
        var names = new ArrayList<String>();
        for (String part : text.replaceAll("<[^()]*>|\\[[^\\]]*]", " ").split(",")) {
            String[] words = part.replaceAll("[:=].*", "").strip().split("\\s+");
            String name = words[language == Language.JAVA ? words.length - 1 : 0];
            if (!name.isEmpty() && !name.equals("self")) {
                names.add(name);
            }
        }
        return names;
    }
}
