package onsite.runner.node;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Derives an editorial's JavaScript from its TypeScript, and keeps the comments and the layout.
///
/// Sucrase does this for submissions, but it needs Node, and a page has to render without. This covers only
/// conventionally spaced code with annotations, type arguments, `!`, `as`, modifiers and one-line aliases.
/// `content check` judges the result, so anything else fails there.
public final class TypeEraser {
    private static final Pattern ALIAS = Pattern.compile("(?m)^(?://.*\\n)*type \\w+.* = .*\\n+");
    private static final Pattern MODIFIER = Pattern.compile("\\b(?:private|public|protected|readonly) (?=\\w)");
    private static final Pattern NAME_OR_LITERAL = Pattern.compile("[\\w.]+|\"[^\"]*\"");
    private static final Pattern DECLARATION = Pattern.compile("\\s*(?:let|const|var) .*");
    private static final String READONLY = "readonly ";
    private static final String CAST = " as ";
    private static final String ARROW = " => ";
    private static final String UNION = " | ";

    private final String source;

    /// The source with blanks for its comments and literals.
    private final String bare;

    /// The positions of the open brackets, innermost first.
    private final Deque<Integer> open = new ArrayDeque<>();

    private TypeEraser(String source) {
        this.source = source;
        this.bare = JavaScriptSyntax.blank(source);
    }

    public static String erase(String typeScript) {
        return new TypeEraser(ALIAS.matcher(typeScript).replaceAll("")).javaScript();
    }

    private String javaScript() {
        var kept = new StringBuilder();
        int at = 0;
        while (at < source.length()) {
            int end = erasedUntil(at);
            if (end > at) {
                at = end;
                continue;
            }
            switch (bare.charAt(at)) {
                case '(', '[', '{' -> open.push(at);
                case ')', ']', '}' -> open.poll();
                default -> {}
            }
            kept.append(source.charAt(at++));
        }
        return kept.toString();
    }

    /// The end of the TypeScript syntax that starts here, or `at` if there is none.
    private int erasedUntil(int at) {
        Matcher modifier = MODIFIER.matcher(bare).useTransparentBounds(true).region(at, bare.length());
        if (modifier.lookingAt()) {
            return modifier.end();
        }
        if (bare.startsWith(CAST, at)) {
            return typeEnd(at + CAST.length());
        }
        if (at == 0) {
            return at;
        }
        boolean followsName = Character.isJavaIdentifierPart(bare.charAt(at - 1));
        boolean followsValue = followsName || ")]".indexOf(bare.charAt(at - 1)) >= 0;
        return switch (bare.charAt(at)) {
            case '<' -> followsName ? bracketEnd(at) : at;
            case '!' -> followsValue && !bare.startsWith("!=", at) ? at + 1 : at;
            case '?' -> followsName && bare.startsWith("?: ", at) ? typeEnd(at + 3) : at;
            case ':' -> followsValue && isAnnotation(at) ? typeEnd(at + 2) : at;
            default -> at;
        };
    }

    /// Whether a colon starts a type. The other ones end a key, a case or a label.
    private boolean isAnnotation(int colon) {
        String line = lineBefore(colon);
        if (line.stripLeading().startsWith("case ")) {
            return false;
        }
        Integer bracket = open.peek();
        if (bracket == null || bare.charAt(bracket) == '(' || line.endsWith(")")) {
            return true;
        }
        boolean isField = lineBefore(bracket).startsWith("class ");
        boolean isVariable = DECLARATION.matcher(line).matches() && bracket < colon - line.length();
        return isField || isVariable;
    }

    private String lineBefore(int at) {
        return bare.substring(bare.lastIndexOf('\n', at) + 1, at);
    }

    private int typeEnd(int start) {
        if (start >= source.length()) {
            return source.length();
        }
        if (bare.startsWith(READONLY, start)) {
            return typeEnd(start + READONLY.length());
        }
        Matcher name = NAME_OR_LITERAL.matcher(source).region(start, source.length());
        int end = name.lookingAt() ? name.end() : bracketEnd(start);
        if (bare.charAt(start) == '(' && bare.startsWith(ARROW, end)) {
            return typeEnd(end + ARROW.length());
        }
        while (bare.startsWith("<", end) || bare.startsWith("[]", end)) {
            end = bracketEnd(end);
        }
        return bare.startsWith(UNION, end) ? typeEnd(end + UNION.length()) : end;
    }

    /// The position after the bracket that closes the one at `start`.
    private int bracketEnd(int start) {
        int depth = 0;
        int at = start;
        do {
            char next = bare.charAt(at);
            if ("<([{".indexOf(next) >= 0) {
                depth++;
            } else if (">)]}".indexOf(next) >= 0 && !bare.startsWith("=>", at - 1)) {
                depth--;
            }
            at++;
        } while (depth > 0 && at < bare.length());
        return at;
    }
}
