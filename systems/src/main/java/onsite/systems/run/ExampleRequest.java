package onsite.systems.run;

import java.util.List;
import java.util.regex.Pattern;

/// The section "Send a request" of a system's `README.md`: a paragraph, an indented command, the
/// line "You get:", the indented answer, and a paragraph about what to try next.
///
/// @param command for a shell. Lines before the last one prepare something, and print nothing
/// @param answer what it printed when we ran it
public record ExampleRequest(String intro, String command, String answer, String next) {
    /// A line of the command that uses `curl`.
    ///
    /// @param body empty for none
    public record Request(String method, String path, String body) {}

    private static final Pattern CURL =
            Pattern.compile("curl (?:-X (\\w+) )?'?localhost:\\d+(/[^' \\n]*)'?(?: -d '([^']*)')?");

    static ExampleRequest parse(String section) {
        String[] blocks = section.split("\n\n");
        if (blocks.length != 5) {
            throw new IllegalArgumentException(
                    "\"Send a request\" needs 5 blocks, not " + blocks.length + ": see Example.");
        }
        return new ExampleRequest(
                SystemGuide.oneLine(blocks[0]),
                blocks[1].stripIndent(),
                blocks[3].stripIndent(),
                SystemGuide.oneLine(blocks[4]));
    }

    public List<Request> requests() {
        return CURL.matcher(command)
                .results()
                .map(line -> {
                    String body = line.group(3) == null ? "" : line.group(3);
                    String usual = body.isEmpty() ? "GET" : "POST";
                    return new Request(line.group(1) == null ? usual : line.group(1), line.group(2), body);
                })
                .toList();
    }
}
