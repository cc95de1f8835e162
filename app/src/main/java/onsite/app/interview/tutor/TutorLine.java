package onsite.app.interview.tutor;

import java.util.StringJoiner;
import java.util.regex.Pattern;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.TutorExchange;

/// Formats the tutor's replies.
public final class TutorLine {
    private static final Pattern CODE = Pattern.compile("(?s)\\n*```\\w*\\n(.*?)```\\n*|`([^`\\n]+)`");

    private TutorLine() {}

    /// Marks up code, and nothing else: a model's words can't become a link, or imitate one of Onsite's labels.
    public static Html html(String text) {
        return new Html(CODE.matcher(Html.escaped(text).text())
                .replaceAll(found -> found.group(1) == null ? "<code>$2</code>" : "<pre tabindex=\"0\">$1</pre>"));
    }

    /// A reply with its labels, for a model or an app.
    static String plain(TutorExchange reply) {
        var text = new StringJoiner("\n").add(reply.prepared());
        reply.checked().forEach(each -> text.add("Checked by Onsite: " + each));
        if (!reply.words().isEmpty()) {
            text.add("Tutor (not checked): " + reply.words().replace("\n", "\n  "));
        }
        return text.add(reply.counted() ? "This counts as a hint." : "")
                .toString()
                .strip();
    }
}
