package onsite.app.platform.store.export;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.LinkedKind;

/// Redacts local file paths to their last segment, because people share their exports. User-written text is unchanged,
/// and so are test inputs and answers.
public final class PathRedactor {
    private static final String FOLDER = "folder";

    /// The texts of a judgement that can quote a stack trace or an error of the system.
    private static final Pattern QUOTING = Pattern.compile("\"(?:message|printed)\" ?: ?\"(?:[^\"\\\\]++|\\\\.)*+\"");

    private final Pattern path;

    /// @param data the data folder
    public PathRedactor(Path data) {
        String roots = Stream.concat(
                        Stream.of(data),
                        Stream.of("user.home", "java.home", "onsite.content")
                                .map(name -> Path.of(System.getProperty(name, ""))))
                .filter(root -> root.isAbsolute() && root.getNameCount() > 0)
                .map(root -> Pattern.quote(root.toString()) + "(?![\\w.-])(?:/[\\w.@+-]++)*+|")
                .collect(Collectors.joining());
        // In JSON, a path at the start of a line follows the n of \n.
        this.path = Pattern.compile("(?:(?<![\\w./:…-])|(?<=\\\\[nt]))(?:"
                + roots
                + "(?:/[\\w.@+-]++(?=/))++/[\\w.-]+\\.(?:py|go|java|jar|s)\\b"
                + "|(?:/[\\w.@+-]++(?=/))*?/onsite-[\\w.-]++(?:/[\\w.@+-]++)*+)");
    }

    private static String shortened(String path) {
        return "…/" + path.substring(path.lastIndexOf('/') + 1);
    }

    /// @param judgement JSON
    String outOfJudgement(String judgement) {
        return judgement.indexOf('/') < 0
                ? judgement
                : QUOTING.matcher(judgement).replaceAll(this::outOf);
    }

    private String outOf(MatchResult text) {
        return Matcher.quoteReplacement(
                path.matcher(text.group()).replaceAll(found -> Matcher.quoteReplacement(shortened(found.group()))));
    }

    /// An assisted round records the folder in which the candidate's editor works.
    ///
    /// @param body JSON
    public static String outOfEntry(String kind, String body) {
        if (!kind.equals(LinkedKind.ASSISTED.word())) {
            return body;
        }
        JsonNode event = ColumnCodecs.json(body);
        String folder = event.path(FOLDER).asText();
        if (!folder.startsWith("/")) {
            return body;
        }
        ((ObjectNode) event).put(FOLDER, shortened(folder));
        return event.toString();
    }
}
