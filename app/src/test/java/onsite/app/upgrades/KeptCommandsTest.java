package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.Ran;
import onsite.app.RecordedVersion;
import onsite.app.RecordedVersion.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// People's scripts keep working: commands have the options, exit codes and JSON fields that they
/// had in the last release.
@Tag("slow")
class KeptCommandsTest {
    private static final RecordedVersion RECORDED = RecordedVersion.LAST;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern SYNOPSIS = Pattern.compile("Usage: onsite(.*(?:\\n {10,}.*)*)\\n");
    private static final Pattern DEFAULT = Pattern.compile("  (--[a-z-]+)=.*default: (\\w+).*");

    /// One that the synopsis leaves out.
    private static final Pattern OPTION = Pattern.compile("  --[a-z-]+=?");

    /// It listed the programs for the reviews of five programs. The changelog gives the upgrade step.
    private static final String REMOVED = "content reviews";

    @TempDir
    private Path temp;

    @Test
    void commandsHaveTheSameOptions() throws IOException {
        List<String> lost = new ArrayList<>();
        String help = "";
        for (String line : Files.readAllLines(RECORDED.file("usage.txt"))) {
            Matcher value = DEFAULT.matcher(line);
            if (value.matches()) {
                assertThat(help).containsPattern(value.group(1) + "=.*\\s+.*default: " + value.group(2));
                continue;
            }
            if (OPTION.matcher(line).matches()) {
                assertThat(help).containsPattern(" " + line.strip() + (line.endsWith("=") ? "" : "\\s"));
                continue;
            }
            String command = line.replaceFirst("^onsite", "")
                    .replaceFirst(" [^a-z].*", "")
                    .strip();
            if (command.equals(REMOVED)) {
                continue;
            }
            help = help(command);
            Matcher now = SYNOPSIS.matcher(help);
            if (now.find()) {
                // A drill is no longer held as a conversation. DrillTest checks what --talk says instead.
                Synopsis.of(now.group(1))
                        .lost(Synopsis.of(line.replaceFirst("^onsite", "").replace(" [--talk]", "")))
                        .forEach(difference -> lost.add(command + ": " + difference));
            } else {
                lost.add(command + " is missing");
            }
        }
        assertThat(lost).isEmpty();
    }

    private String help(String command) {
        String[] words = (command + " --help").strip().split(" ");
        return RecordedVersion.run(temp, temp, words).out();
    }

    @Test
    @Timeout(300)
    void commandsExitAndPrintJsonAsBefore() throws Exception {
        Path content = RECORDED.exercises(temp);
        Path home = RECORDED.open(Source.FOLDER, temp, content);
        Path files = RECORDED.files(temp);
        List<String> lost = new ArrayList<>();
        InputStream input = System.in;
        System.setIn(InputStream.nullInputStream()); // `review` and `mcp` end with their input
        try {
            for (String block : RECORDED.text("commands.txt").substring(2).split("\n\\$ ")) {
                String[] before = block.split("\n");
                if (before[0].startsWith(REMOVED + " ")) {
                    continue;
                }
                Ran now = RecordedVersion.ran(home, content, words(before[0], files));
                if (!before[1].equals("exit " + now.exit())) {
                    lost.add(before[0] + ": was " + before[1] + " and is " + now);
                } else if (before.length > 2 && !before[2].equals("nothing")) {
                    RecordedJson.lostFields(promised(before[0], before[2]), now.out())
                            .forEach(difference -> lost.add(before[0] + ": " + difference));
                }
            }
        } finally {
            System.setIn(input);
        }
        assertThat(lost).isEmpty();
    }

    /// The manual never showed a plan's `goals`, or a session's `discipline`.
    private static JsonNode promised(String command, String json) throws IOException {
        JsonNode printed = JSON.readTree(json);
        if (command.matches("(plan|today) .*")) {
            printed.findParents("goals").forEach(parent -> ((ObjectNode) parent).remove("goals"));
            printed.findValues("sessions").stream()
                    .flatMap(JsonNode::valueStream)
                    .forEach(session -> ((ObjectNode) session).remove("discipline"));
        }
        return printed;
    }

    /// @param command where `@` begins the name of a file
    private static String[] words(String command, Path files) {
        return Arrays.stream(command.split(" "))
                .map(word ->
                        word.startsWith("@") ? files.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new);
    }
}
