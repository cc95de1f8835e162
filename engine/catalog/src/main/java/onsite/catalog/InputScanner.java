package onsite.catalog;

import java.util.Optional;

/// A scanner over input text. Finds where words and JSON values end, without interpreting them. Never recurses, so deep
/// nesting can't overflow the stack.
final class InputScanner {
    private final String text;
    private int at;
    private int line = 1;

    /// A token that should be a JSON value, not yet parsed.
    record Raw(String text, int line) {}

    InputScanner(String text) {
        this.text = text;
    }

    int line() {
        return line;
    }

    boolean atEnd() {
        return at >= text.length();
    }

    boolean atLineEnd() {
        return atEnd() || text.charAt(at) == '\n' || text.charAt(at) == '\r';
    }

    void skipSpaces() {
        while (!atLineEnd() && isSpace(text.charAt(at))) {
            at++;
        }
    }

    void skipBlank() {
        while (!atEnd() && (isSpace(text.charAt(at)) || atLineEnd())) {
            advance();
        }
    }

    /// Consumes the character if it's next.
    boolean take(char wanted) {
        boolean next = at < text.length() && text.charAt(at) == wanted;
        if (next) {
            at++;
        }
        return next;
    }

    /// Consumes the identifier at the cursor, if any.
    Optional<String> word() {
        int start = at;
        while (!atEnd() && (Character.isLetterOrDigit(text.charAt(at)) || text.charAt(at) == '_')) {
            at++;
        }
        return start == at ? Optional.empty() : Optional.of(text.substring(start, at));
    }

    /// Consumes a name followed by `=` or `:`. Doesn't advance if there is none.
    Optional<String> label() {
        int start = at;
        Optional<String> name = word();
        skipSpaces();
        if (name.isPresent() && (take('=') || take(':'))) {
            return name;
        }
        at = start;
        return Optional.empty();
    }

    /// Skips whitespace and one comma.
    void skipSeparator() {
        skipBlank();
        take(',');
        skipBlank();
    }

    /// Peeks at the rest of the line.
    String restOfLine() {
        int end = at;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return text.substring(at, end).strip();
    }

    /// Consumes the value at the cursor. A list may span several lines; a number or a word ends at the end of the
    /// line, at a comma, or (inside a call) at the closing parenthesis.
    ///
    /// @param owner the value's name in error messages
    Raw value(String owner, boolean insideCall) {
        if (atLineEnd() || text.charAt(at) == ',' || (insideCall && text.charAt(at) == ')')) {
            throw new InputNotationException(line, owner + " has no value");
        }
        int start = at;
        int startLine = line;
        char first = text.charAt(at);
        if (first == '"') {
            skipText(owner);
        } else if (first == '[' || first == '{') {
            skipBrackets(owner);
        } else {
            while (!atLineEnd() && text.charAt(at) != ',' && !(insideCall && text.charAt(at) == ')')) {
                at++;
            }
        }
        return new Raw(text.substring(start, at).strip(), startLine);
    }

    private void skipBrackets(String owner) {
        int startLine = line;
        char opening = text.charAt(at);
        int depth = 0;
        do {
            if (atEnd()) {
                throw new InputNotationException(startLine, owner + " has a " + opening + " that's never closed");
            }
            switch (text.charAt(at)) {
                case '[', '{' -> depth++;
                case ']', '}' -> depth--;
                default -> {}
            }
            if (text.charAt(at) == '"') {
                skipText(owner);
            } else {
                advance();
            }
        } while (depth > 0);
    }

    private void skipText(String owner) {
        at++;
        while (!atLineEnd() && text.charAt(at) != '"') {
            at++;
            if (text.charAt(at - 1) == '\\' && !atLineEnd()) {
                at++;
            }
        }
        if (atLineEnd()) {
            throw new InputNotationException(line, owner + " has a \" that's never closed");
        }
        at++;
    }

    private void advance() {
        char c = text.charAt(at++);
        if (c == '\n' || (c == '\r' && (atEnd() || text.charAt(at) != '\n'))) {
            line++;
        }
    }

    private static boolean isSpace(char c) {
        return c != '\n' && c != '\r' && (Character.isWhitespace(c) || Character.isSpaceChar(c));
    }
}
