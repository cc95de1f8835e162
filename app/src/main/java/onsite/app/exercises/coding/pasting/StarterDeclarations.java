package onsite.app.exercises.coding.pasting;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.PastedMessage;

/// Finds the functions and methods that starter code declares. Comments, strings, imports and bodies declare nothing.
final class StarterDeclarations {
    private static final Pattern OURS = Pattern.compile("(\\w++) *+\\(([^()]*+)\\) *+(?:-> *+([^:]++))?:?");
    private static final String STRING = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'";
    private static final Pattern PYTHON_TEXT = Pattern.compile("(?s:\"\"\".*?\"\"\"|'''.*?''')|#.*+|(" + STRING + ")");
    private static final Pattern PYTHON = Pattern.compile("(?m)^(?<indent>[ \\t]*+)(?:class (?<class>\\w++)"
            + "|def ++(?<name>\\w++) *+\\((?<parameters>[^()]*+)\\) *+(?:->(?<result>[^:\\n]++))?:?)");
    private static final Pattern JAVA_TEXT =
            Pattern.compile("(?s:\"\"\".*?\"\"\"|/\\*.*?\\*/)|//.*+|" + STRING + "|@\\w++(?:\\([^()]*+\\))?");
    private static final Pattern JAVA =
            Pattern.compile("\\b(?:class|interface|enum|record)\\s++(?<class>\\w++)[^{\\n]*+"
                    + "|=[^;{]*+|(?<![\\w.])(?<modifiers>(?:(?:public|private|protected|static|final|synchronized)\\s++)*+)"
                    + "(?:(?<result>[\\w.]++(?:<[\\w<>\\[\\], ]*>)?(?: ?\\[])*+)\\s*+)?(?<name>\\w++)\\s*+"
                    + "\\((?<parameters>[^()]*+)\\)(?:\\s*+throws [\\w., ]++)?(?<opens>\\s*+\\{)?");
    private static final Pattern STUB = Pattern.compile(
            "(?:[\\s;}]|pass|\\.\\.\\.|(?:raise|throw) .*+|return(?: (?:new \\w++)?[^\\p{L}\\n]*+(?i:null|none|false)?)?)*+");

    private StarterDeclarations() {}

    /// @param owner its class, or empty
    /// @param result its type as written, or empty
    record Declaration(
            String owner,
            String name,
            String parameters,
            String result,
            String body,
            boolean isPrivate,
            boolean isStatic) {
        boolean isConstructor() {
            return name.equals(owner) || name.equals("__init__");
        }

        boolean isStub() {
            return STUB.matcher(body).matches();
        }
    }

    static List<Declaration> in(String pasted) {
        List<String> lines = PastedMessage.unwrapped(pasted)
                .lines()
                .filter(line -> !line.isBlank() && !PastedMessage.isFence(line))
                .toList();
        String code = String.join("\n", lines);
        if (lines.stream().allMatch(line -> OURS.matcher(line.strip()).matches())) {
            return asClassIfSeveral(
                    lines.stream().map(StarterDeclarations::ours).toList());
        }
        boolean isPython = lines.stream().anyMatch(line -> line.strip().startsWith("def "));
        return isPython ? python(code) : java(code);
    }

    private static Declaration ours(String line) {
        MatchResult match = OURS.matcher(line.strip()).results().findFirst().orElseThrow();
        String result = Objects.requireNonNullElse(match.group(3), "");
        return new Declaration("", match.group(1), match.group(2), result, "", false, false);
    }

    /// A list of signatures that starts with a constructor's is a class.
    private static List<Declaration> asClassIfSeveral(List<Declaration> all) {
        if (all.size() < 2 || !all.getFirst().result().isEmpty()) {
            return all;
        }
        String owner = all.getFirst().name();
        return all.stream()
                .map(each -> new Declaration(owner, each.name(), each.parameters(), each.result(), "", false, false))
                .toList();
    }

    private static List<Declaration> python(String source) {
        String code = PYTHON_TEXT.matcher(source).replaceAll(text -> text.group(1) == null ? "" : "$1");
        List<Declaration> found = new ArrayList<>();
        String owner = "";
        int ownerEnd = 0;
        Matcher match = PYTHON.matcher(code);
        int at = 0;
        while (match.find(at)) {
            int end = blockEnd(code, match.end(), match.group("indent").length());
            boolean isMember = match.start() < ownerEnd;
            at = end;
            if (match.group("class") == null) {
                String name = match.group("name");
                String parameters = match.group("parameters");
                found.add(new Declaration(
                        isMember ? owner : "",
                        name,
                        parameters,
                        Objects.requireNonNullElse(match.group("result"), ""),
                        code.substring(match.end(), end),
                        name.startsWith("_") && !name.equals("__init__"),
                        !parameters.strip().startsWith("self")));
            } else if (!isMember) {
                owner = match.group("class");
                ownerEnd = end;
                at = match.end();
            }
        }
        return found;
    }

    /// The start of the next line that's indented no deeper than this.
    private static int blockEnd(String code, int from, int indent) {
        Matcher next = Pattern.compile("(?m)^[ \\t]{0," + indent + "}\\S").matcher(code);
        return next.find(from) ? next.start() : code.length();
    }

    private static List<Declaration> java(String source) {
        String code = JAVA_TEXT.matcher(source).replaceAll(" ");
        List<Declaration> found = new ArrayList<>();
        String owner = "";
        int ownerEnd = 0;
        Matcher match = JAVA.matcher(code);
        int at = 0;
        while (match.find(at)) {
            boolean isMember = match.start() < ownerEnd;
            at = match.end();
            if (match.group("class") != null && isMember) {
                at = closingBrace(code, at, 0);
            } else if (match.group("class") != null) {
                owner = match.group("class");
                ownerEnd = closingBrace(code, at, 0);
            } else if (match.group("name") != null) {
                at = match.group("opens") == null ? at : closingBrace(code, at, 1);
                found.add(new Declaration(
                        isMember ? owner : "",
                        match.group("name"),
                        match.group("parameters"),
                        Objects.requireNonNullElse(match.group("result"), ""),
                        code.substring(match.end(), at),
                        match.group("modifiers").contains("private"),
                        match.group("modifiers").contains("static")));
            }
        }
        return ownerEnd == 0 ? asClassIfSeveral(found) : found;
    }

    /// The position after the brace that brings the depth to 0, or the end of the code.
    private static int closingBrace(String code, int from, int open) {
        int depth = open;
        for (int i = from; i < code.length(); i++) {
            if (code.charAt(i) == '{') {
                depth++;
            } else if (code.charAt(i) == '}' && --depth <= 0) {
                return i + 1;
            }
        }
        return code.length();
    }
}
