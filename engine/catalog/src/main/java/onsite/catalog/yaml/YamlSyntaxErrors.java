package onsite.catalog.yaml;

import java.util.Objects;
import onsite.catalog.text.ErrorText;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/// Translates the YAML parser's syntax errors into messages that make sense to the file's author.
final class YamlSyntaxErrors {
    private static final String QUOTES = "put text that contains : # ' \" or brackets in quotes";

    private YamlSyntaxErrors() {}

    static void report(MarkedYAMLException error, String text, ErrorSink mistakes) {
        String problem = Objects.requireNonNullElse(error.getProblem(), "");
        String context = Objects.requireNonNullElse(error.getContext(), "");
        int found = line(error.getProblemMark());
        int begun = line(error.getContextMark());
        if (problem.contains("another document")) {
            mistakes.at(found, "--- starts a second document: put that into a file of its own");
        } else if (context.contains("quoted scalar") && problem.contains("found unexpected")) {
            mistakes.at(begun, "this is not YAML: a quote on this line is never closed");
        } else if (problem.contains("could not find expected ':'")) {
            mistakes.at(begun, "this is not YAML: a key needs a colon and a space, as in key: value");
        } else {
            String line = text.lines().skip(Math.max(0, found - 1)).findFirst().orElse("");
            mistakes.at(found, "this is not YAML: " + cause(problem, line, begun));
        }
    }

    /// @param begun the line on which the list or mapping began
    private static String cause(String problem, String line, int begun) {
        if (problem.startsWith("Global tag")) {
            return "tags are not allowed: remove !!"
                    + ErrorText.shortened(problem.substring(problem.lastIndexOf(':') + 1));
        }
        if (line.matches(" *\t.*")) {
            return "this line is indented with a tab; use spaces instead";
        }
        if (problem.contains("(TAB)")) {
            return "this line contains a tab; use a space instead";
        }
        if (problem.startsWith("expected ',' or")) {
            return "the %s on line %d isn't closed, or a comma is missing"
                    .formatted(problem.contains("or ']'") ? "[" : "{", begun);
        }
        if (problem.contains("not allowed here") && line.split(":(\\s|$)", -1).length <= 2) {
            return problem.startsWith("sequence")
                    ? "a list starts on the line below its key"
                    : "this line is indented too far, or the one above lacks a colon and a space";
        }
        if (problem.matches("expected (<block end>|'<document start>'), but found .?(<block|-|\\?).*")) {
            return "this line isn't indented like the others at its level";
        }
        return ErrorText.shortened(problem) + "; " + QUOTES;
    }

    private static int line(@Nullable Mark mark) {
        return mark == null ? 0 : mark.getLine() + 1;
    }
}
