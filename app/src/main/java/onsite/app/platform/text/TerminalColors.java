package onsite.app.platform.text;

/// Terminal colors. They never carry meaning alone: the text always says the same.
public enum TerminalColors {
    NONE,
    ANSI;

    public String good(String text) {
        return wrap("1;32", text);
    }

    public String bad(String text) {
        return wrap("1;31", text);
    }

    public String warning(String text) {
        return wrap("1;33", text);
    }

    public String strong(String text) {
        return wrap("1", text);
    }

    public String faint(String text) {
        return wrap("2", text);
    }

    private String wrap(String code, String text) {
        return switch (this) {
            case NONE -> text;
            case ANSI -> "\u001b[" + code + "m" + text + "\u001b[0m";
        };
    }
}
