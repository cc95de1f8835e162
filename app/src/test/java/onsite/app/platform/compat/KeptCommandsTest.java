package onsite.app.platform.compat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.Ran;
import onsite.app.RecordedVersion;
import onsite.app.RecordedVersion.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// People's scripts keep working: commands have the options, exit codes and JSON fields that they
/// had in older versions.
class KeptCommandsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern SYNOPSIS = Pattern.compile("Usage: onsite(.*(?:\\n {10,}.*)*)\\n");
    private static final Pattern DEFAULT = Pattern.compile("  (--[a-z-]+)=.*default: (\\w+).*");

    /// One that the synopsis leaves out.
    private static final Pattern OPTION = Pattern.compile("  --[a-z-]+=?");

    @TempDir
    private Path temp;

    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {40, 200, 223, 226, 227})
    @Tag("slow")
    void commandsHaveTheSameOptions(int format) throws IOException {
        List<String> lost = new ArrayList<>();
        String help = "";
        for (String line : Files.readAllLines(new RecordedVersion(format).file("usage.txt"))) {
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
            help = help(command);
            Matcher now = SYNOPSIS.matcher(help);
            if (now.find()) {
                Synopsis.of(now.group(1))
                        .lost(Synopsis.of(line.replaceFirst("^onsite", "")))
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
    @Tag("slow")
    @Timeout(300)
    void commandsExitAndPrintJsonAsBefore() throws Exception {
        assertAsBefore(new RecordedVersion(227));
    }

    /// The last release recorded these commands again, on other data.
    @ParameterizedTest(name = "format {0}")
    @ValueSource(ints = {223, 226})
    @Tag("long")
    @Timeout(300)
    void commandsExitAndPrintJsonAsBeforeOnOlderData(int format) throws Exception {
        assertAsBefore(new RecordedVersion(format));
    }

    private void assertAsBefore(RecordedVersion recorded) throws Exception {
        Path content = recorded.exercises(temp);
        Path home = recorded.open(Source.FOLDER, temp, content);
        Path files = recorded.files(temp);
        Map<String, Ran> ran = new HashMap<>();
        List<String> lost = new ArrayList<>();
        for (int format : new int[] {recorded.format(), 200, 40}) {
            String all = new RecordedVersion(format).text("commands.txt");
            for (String block : all.substring(2).split("\n\\$ ")) {
                String[] before = block.split("\n");
                if (format == recorded.format()) {
                    // It repeats some commands, which then find other data. Older records share its runs.
                    ran.remove(before[0]);
                }
                Ran now = ran.computeIfAbsent(
                        before[0], command -> RecordedVersion.ran(home, content, words(command, files)));
                if (!before[1].equals("exit " + now.exit())) {
                    lost.add(before[0] + ": was " + before[1] + " and is " + now);
                } else if (before.length > 2 && !before[2].equals("nothing")) {
                    RecordedJson.lostFields(JSON.readTree(before[2]), now.out())
                            .forEach(difference -> lost.add(before[0] + ": " + difference));
                }
            }
        }
        assertThat(lost).isEmpty();
    }

    /// @param command where `@` begins the name of a file
    private static String[] words(String command, Path files) {
        return Arrays.stream(command.split(" "))
                .map(word ->
                        word.startsWith("@") ? files.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new);
    }
}
