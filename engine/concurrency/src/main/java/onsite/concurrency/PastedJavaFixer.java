package onsite.concurrency;

import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.harness.SourceBlanker;

/// Makes pasted Java compile: tolerates a package declaration, missing imports, and the class and method names of other
/// sites. Preserves line numbers.
final class PastedJavaFixer {
    private static final Pattern PACKAGE = Pattern.compile("\\bpackage\\s+[\\w.\\s]+;");
    private static final Pattern PUBLIC =
            Pattern.compile("\\bpublic(?=\\s+(final\\s+|abstract\\s+)?(class|record|interface|enum)\\b)");

    private static final String IMPORTS =
            "import java.util.*; import java.util.concurrent.*; import java.util.concurrent.atomic.*;"
                    + " import java.util.concurrent.locks.*; import java.util.function.*;"
                    + " import java.util.stream.*; ";

    private PastedJavaFixer() {}

    /// @param kata the kata whose class the source declares
    static String compilable(Kata kata, String source) {
        String text = blanked(PACKAGE, source);
        if (isKnownAs(kata, source)) {
            text = blanked(PUBLIC, text); // the file has our name
        }
        return IMPORTS + text;
    }

    private static String blanked(Pattern pattern, String source) {
        Matcher matcher = pattern.matcher(SourceBlanker.java(source));
        return matcher.find()
                ? source.substring(0, matcher.start())
                        + matcher.group().replaceAll("\\S", " ")
                        + source.substring(matcher.end())
                : source;
    }

    /// Whether it uses the names of another site.
    private static boolean isKnownAs(Kata kata, String source) {
        String bare = SourceBlanker.java(source);
        String other = kata.knownAs().get(kata.type());
        return other != null && !declares(bare, kata.type()) && declares(bare, other);
    }

    private static boolean declares(String bare, String type) {
        return Pattern.compile("\\bclass\\s+" + type + "\\b").matcher(bare).find();
    }

    /// Returns a function that renames a test program's calls to the names that the source uses.
    static UnaryOperator<String> calls(Kata kata, String source) {
        if (!isKnownAs(kata, source)) {
            return UnaryOperator.identity();
        }
        return call -> {
            String renamed = call;
            for (Map.Entry<String, String> name : kata.knownAs().entrySet()) {
                renamed = renamed.replaceAll("\\b" + name.getKey() + "(?=[(<])", name.getValue());
            }
            return renamed;
        };
    }
}
