package onsite.judge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.harness.NameMatcher;
import onsite.judge.source.SourceText;
import onsite.runner.language.LanguageRegistry;

/// Picks the last version in a file that keeps several solutions to one problem, as Python and JavaScript do by
/// themselves. Changes only code that would otherwise be refused, and preserves lines and columns.
final class SolutionVersions {
    /// A class's head, but not a forward declaration or a template's specialization; or any other brace.
    private static final Pattern CLASS_OR_BRACE = Pattern.compile("\\b(?:(?:public|final)\\s++){0,2}(?:class|struct)"
            + "\\s++(\\w++)\\s*+(?:(?::(?!:)|extends\\b|implements\\b)[^{};]{0,500}+)?\\{|[{}]");

    private static final Pattern CONDITIONAL_COMPILATION = Pattern.compile("#[ \\t]*+if");
    private static final Pattern WORD = Pattern.compile("\\w++");

    private record Definition(String name, int start, int end) {}

    private SolutionVersions() {}

    static Submission latest(Submission submission, Signature signature) {
        if (submission.files().size() != 1) {
            return submission;
        }
        return withoutNumberInName(withoutEarlierClasses(submission), signature);
    }

    /// Blanks each top-level Java or C++ class that a later one of the same name replaces.
    private static Submission withoutEarlierClasses(Submission submission) {
        Language language = submission.language();
        if (language != Language.JAVA && language != Language.CPP) {
            return submission;
        }
        String bare = LanguageRegistry.of(language).syntax().blank().apply(sourceOf(submission));
        if (CONDITIONAL_COMPILATION.matcher(bare).find()) {
            return submission; // the preprocessor may pick the version
        }
        return edited(submission, source -> withoutEarlierClasses(source, bare));
    }

    private static String withoutEarlierClasses(String source, String bare) {
        var code = new StringBuilder(source);
        var latest = new HashMap<String, Definition>();
        for (Definition definition : topLevelClasses(bare)) {
            Definition earlier = latest.put(definition.name(), definition);
            if (earlier != null) {
                blank(code, earlier.start(), earlier.end());
            }
        }
        return code.toString();
    }

    private static List<Definition> topLevelClasses(String bare) {
        var classes = new ArrayList<Definition>();
        MatchResult outermost = null;
        int depth = 0;
        for (MatchResult token : CLASS_OR_BRACE.matcher(bare).results().toList()) {
            if (depth == 0) {
                outermost = token;
            }
            depth += token.group().equals("}") ? -1 : 1;
            if (depth == 0 && outermost != null && outermost.group(1) != null) {
                classes.add(new Definition(outermost.group(1), outermost.start(), token.end()));
            }
        }
        return classes;
    }

    /// Drops the number from the last function such as `twoSum2` or `two_sum_001`, unless the code already uses the
    /// plain name for anything.
    private static Submission withoutNumberInName(Submission submission, Signature signature) {
        if (!(signature instanceof Signature.Function(Signature.Method asked, var _))
                || !mentionsNumbered(asked, sourceOf(submission))) {
            return submission;
        }
        var text = SourceText.of(submission);
        Optional<String> numbered = text.functions().stream()
                .filter(each -> each.parameters().size() == asked.parameters().size())
                .map(SourceText.Function::name)
                .filter(name -> isNameOf(asked, withoutNumber(name)))
                .reduce((_, later) -> later);
        if (numbered.isEmpty() || words(text).anyMatch(word -> isNameOf(asked, word.group()))) {
            return submission;
        }
        return edited(submission, source -> renamed(source, text, numbered.get()));
    }

    /// A quick test that spares most submissions the search for their functions.
    private static boolean mentionsNumbered(Signature.Method method, String source) {
        return WORD.matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(word -> Character.isDigit(word.charAt(word.length() - 1)))
                .anyMatch(word -> isNameOf(method, withoutNumber(word)));
    }

    private static String renamed(String source, SourceText text, String numbered) {
        var code = new StringBuilder(source);
        int kept = withoutNumber(numbered).length();
        words(text)
                .filter(word -> word.group().equals(numbered))
                .forEach(word -> blank(code, word.start() + kept, word.end()));
        return code.toString();
    }

    private static Stream<MatchResult> words(SourceText text) {
        return WORD.matcher(text.bare()).results();
    }

    private static String withoutNumber(String name) {
        return name.replaceFirst("_?\\d{1,4}$", "");
    }

    private static boolean isNameOf(Signature.Method method, String name) {
        return Stream.concat(Stream.of(method.name()), method.knownAs().stream())
                .anyMatch(wanted -> NameMatcher.alike(name, wanted));
    }

    private static void blank(StringBuilder code, int start, int end) {
        for (int i = start; i < end; i++) {
            if (code.charAt(i) != '\n' && code.charAt(i) != '\r') {
                code.setCharAt(i, ' ');
            }
        }
    }

    private static String sourceOf(Submission submission) {
        return String.join("\n", submission.files().values());
    }

    private static Submission edited(Submission submission, UnaryOperator<String> edit) {
        var files = new TreeMap<>(submission.files());
        files.replaceAll((_, source) -> edit.apply(source));
        return new Submission(submission.exercise(), submission.language(), files, submission.statedTime());
    }
}
