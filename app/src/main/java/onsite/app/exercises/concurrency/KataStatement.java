package onsite.app.exercises.concurrency;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.platform.html.StatementSection;
import onsite.concurrency.Kata;

/// The parts of a kata's `statement.md`.
public final class KataStatement {
    private static final Pattern GIVEN = Pattern.compile("(?ms)^## Given\\s+```java\\n.*?^```\\s*");
    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^ *///.*\\n)+");
    private static final Pattern STORY = Pattern.compile("(?ms)^```story\\n.*?^```\\s*");

    private KataStatement() {}

    /// Everything but the given code, which is in the editor.
    public static List<StatementSection> passages(Kata kata) {
        return StatementSection.of(GIVEN.matcher(kata.statement()).replaceFirst(""));
    }

    /// The statement, and the comments in the given code as paragraphs of their own.
    static String withComments(Kata kata) {
        return kata.statement()
                + GIVEN.matcher(kata.statement())
                        .results()
                        .flatMap(given -> COMMENT.matcher(given.group()).results())
                        .map(comment -> "\n\n" + comment.group().replace("///", ""))
                        .collect(Collectors.joining());
    }

    /// The interviewer's prompt: the statement's introduction, as plain text.
    static String asked(Kata kata) {
        String beginning = ("\n" + kata.statement()).split("\n## ", 2)[0];
        return STORY.matcher(beginning).replaceAll("").replace("`", "").strip();
    }
}
