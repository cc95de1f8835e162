package onsite.app.interview.feedback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.modelclient.CheckAnswers;

/// Replies to a debrief's request as a test tells it to. Unless it [#flattering], it passes the check.
///
/// @param first the reply's first line
/// @param closing lines such as `Level: mid`
public record ScriptedReader(String first, String text, String closing, boolean passesCheck) {

    private static final Pattern END = Pattern.compile("`(End: \\w+)`\\s*\\z");

    /// @param grade such as `strong yes`
    public static ScriptedReader grading(String grade) {
        return new ScriptedReader("Grade: " + grade, "That's how it went.", "", true);
    }

    /// @param verdict `better` or `not better`
    public static ScriptedReader comparing(String verdict) {
        return new ScriptedReader("Verdict: " + verdict, "That's how it compares.", "", true);
    }

    public ScriptedReader saying(String markdown) {
        return new ScriptedReader(first, markdown, closing, passesCheck);
    }

    public ScriptedReader closing(String... lines) {
        return new ScriptedReader(first, text, String.join("\n", lines), passesCheck);
    }

    /// Says yes to each round of the check.
    public ScriptedReader flattering() {
        return new ScriptedReader(first, text, closing, false);
    }

    public String reply(String request) {
        Matcher end = END.matcher(request);
        assertThat(end.find()).as(request).isTrue();
        String check = passesCheck ? CheckAnswers.correct(request) : CheckAnswers.alwaysYes(request);
        return String.join("\n", first, "", text, "", closing, check, end.group(1));
    }
}
