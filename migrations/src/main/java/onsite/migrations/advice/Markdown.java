package onsite.migrations.advice;

import java.util.regex.Pattern;

/// Writes plain text as Markdown that renders the same words.
final class Markdown {
    private static final Pattern SPECIAL = Pattern.compile("[\\\\`*_\\[\\]<>&#|~]|(?m:^[-+=])");
    private static final Pattern LIST_NUMBER = Pattern.compile("(?m)^(\\d+)([.)])");
    private static final Pattern BACKTICKS = Pattern.compile("`+");

    private Markdown() {}

    /// Keeps line breaks, but not indentation, which would begin a code block.
    static String text(String plain) {
        String lines = plain.replaceAll("\\h*\\R\\h*", "\n");
        String escaped = SPECIAL.matcher(lines.replaceFirst("^\\h+", " ")).replaceAll("\\\\$0");
        return LIST_NUMBER.matcher(escaped).replaceAll("$1\\\\$2").replaceAll("(?<=[^\n])\n(?=[^\n])", "  \n");
    }

    /// For a text in which backticks mark code.
    static String withCode(String plain) {
        String[] pieces = plain.strip().replace("```", "`").split("`", -1);
        var markdown = new StringBuilder();
        for (int i = 0; i < pieces.length; i++) {
            if (i % 2 == 0) {
                markdown.append(text(pieces[i]));
            } else if (i + 1 == pieces.length) {
                markdown.append(text("`" + pieces[i]));
            } else if (!pieces[i].isBlank()) {
                markdown.append('`')
                        .append(pieces[i].strip().replaceAll("\\s*\\R\\s*", " "))
                        .append('`');
            }
        }
        return markdown.toString();
    }

    /// For a heading or a list item.
    static String line(String plain) {
        return withCode(plain.replaceAll("\\s*\\R\\s*", " "));
    }

    static String code(String source, String language) {
        int longest = BACKTICKS
                .matcher(source)
                .results()
                .mapToInt(run -> run.group().length())
                .max()
                .orElse(0);
        String fence = "`".repeat(Math.max(3, longest + 1));
        return fence + language + "\n" + source + "\n" + fence;
    }

    static String of(Excerpt excerpt) {
        return switch (excerpt.kind()) {
            case WORK -> code(excerpt.before(), "");
            case CANDIDATE -> quote("**You:** " + marked(excerpt));
            case INTERVIEWER -> quote("**Interviewer:** " + withCode(excerpt.before()));
            case RESULT -> quote(text(excerpt.before().strip()));
        };
    }

    /// Emphasis can't span paragraphs.
    private static String marked(Excerpt words) {
        return words.marked().isEmpty() || words.marked().contains("\n")
                ? text((words.before() + words.marked() + words.after()).strip())
                : text(words.before()) + "**" + text(words.marked()) + "**" + text(words.after());
    }

    private static String quote(String markdown) {
        return "> " + markdown.replace("\n", "\n> ");
    }
}
