package onsite.systems.distributedcache;

import static onsite.systems.distributedcache.Caches.words;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.systems.blocks.redis.Reply;
import onsite.systems.blocks.redis.RespConnection;
import onsite.systems.run.RunningSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replays the calls in `recorded-calls.tsv` on three nodes. Its header explains the format.
class RecordedCallsTest {
    private static final Path CALLS = Path.of("src/test/resources/onsite/systems/distributedcache/recorded-calls.tsv");
    private static final String CLOSED = "<connection closed>";
    private static final String SILENT = "<no reply in 1.5 s>";

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void everyReplyIsThatOfRedisOrAKnownDifference() throws Exception {
        var surprises = new ArrayList<String>();
        try (RunningSystem system = Caches.start(folder)) {
            int port = system.serverPorts().getFirst();
            RespConnection wire = Caches.connect(port);
            String group = "";
            for (List<String> row : rows()) {
                if (!row.getFirst().equals(group)) {
                    group = row.getFirst();
                    wire.close();
                    wire = Caches.connect(port);
                    wire.ask(words("FLUSHALL"));
                }
                String call = row.get(1);
                String reply = replay(call, wire, row.get(2).equals(SILENT));
                boolean same = matches(call, row.get(2), reply);
                if (row.size() == 3 ? !same : same || !matches(call, row.get(3), reply)) {
                    surprises.add(String.join("\t", group, call, row.get(2), reply));
                }
                if (reply.matches("<.*>|-ERR Protocol error.*")) {
                    wire.close();
                    wire = Caches.connect(port);
                }
            }
            wire.close();
        }
        assertThat(String.join("\n", surprises)).isEmpty();
    }

    @Test
    void theManualCountsEveryDifferenceUnderItsReason() throws IOException {
        Map<String, Long> reasons = rows().stream()
                .filter(row -> row.size() > 3)
                .collect(Collectors.groupingBy(row -> row.get(4), TreeMap::new, Collectors.counting()));
        String manual = Files.readString(Path.of("src/main/java/onsite/systems/distributedcache/redis.md"));
        reasons.forEach((reason, count) -> assertThat(manual).contains("| " + reason + " | " + count + " |"));
        long different = reasons.values().stream().mapToLong(Long::longValue).sum();
        assertThat(manual).contains("%d of the %d".formatted(rows().size() - different, rows().size()));
    }

    private static List<List<String>> rows() throws IOException {
        return Files.readAllLines(CALLS).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split("\t", -1)))
                .toList();
    }

    private static boolean matches(String call, String expected, String reply) {
        if (call.matches("(KEYS|SCAN) .*")) { // in no particular order
            return parts(expected).equals(parts(reply));
        }
        if (call.startsWith("TTL ") && expected.matches(":\\d+") && reply.matches(":\\d+")) {
            // Time passes.
            long recorded = Long.parseLong(expected.substring(1));
            long left = Long.parseLong(reply.substring(1));
            return left <= recorded && left >= recorded / 2;
        }
        return reply.matches(Pattern.quote(expected).replace("…", "\\E.*\\Q"));
    }

    private static List<String> parts(String reply) {
        return Arrays.stream(reply.split("[\\[\\]]|, ")).sorted().toList();
    }

    private static String replay(String call, RespConnection wire, boolean silent) throws IOException {
        try {
            if (call.startsWith("RAW ")) {
                wire.write(call.substring(4).translateEscapes());
                if (silent) { // a server that still waits for words takes this for the first one
                    wire.write("!\r\n");
                }
                wire.flush();
                String reply = show(wire.readReply());
                return silent && reply.endsWith("expected '$', got '!'") ? SILENT : reply;
            }
            String bytes = new String(call.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            String reply = show(wire.ask(
                    words(bytes).stream().map(RecordedCallsTest::expand).toList()));
            while (call.endsWith(" PX 60") && !wire.ask(words("PTTL a")).equals(Reply.number(-2))) {
                Thread.onSpinWait(); // the recording waited for the key to expire
            }
            return reply;
        } catch (EOFException | SocketException e) {
            return CLOSED;
        }
    }

    private static String expand(String word) {
        return word.matches("\\d+MB") ? "x".repeat(Integer.parseInt(word.replace("MB", "")) << 20) : word;
    }

    private static String show(String reply) {
        String line = reply.substring(0, reply.indexOf('\r'));
        String shown = switch (line.charAt(0)) {
            case '$' -> line.equals("$-1") ? "nil($-1)" : '"' + Reply.value(reply) + '"';
            case '*' ->
                Reply.elements(reply).stream()
                        .map(RecordedCallsTest::show)
                        .toList()
                        .toString();
            case '%' -> {
                List<String> all = Reply.elements(reply);
                yield IntStream.range(0, all.size() / 2)
                        .mapToObj(i -> show(all.get(2 * i)) + ": " + show(all.get(2 * i + 1)))
                        .collect(Collectors.joining(", ", "{", "}"));
            }
            default -> line;
        };
        return line.matches("[*%].*")
                ? shown
                : new String(shown.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                        .replace("\r", "\\r")
                        .replace("\n", "\\n")
                        .replace("\0", "\\x00");
    }
}
