package onsite.app.interview.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.Server;
import onsite.app.TestContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The interviewer's moves, its help and the ceilings, for conversations of every format.
///
/// In `conversations.txt`, a paragraph is a conversation: a heading, and then each step with its result below it. The
/// results have no words, so sentences can change freely. If a move is meant to change, copy the conversation from
/// `target/conversations.txt`.
@Tag("slow")
@Timeout(300)
class RecordedConversationsTest {
    private static final Path RECORDED =
            Path.of("src/test/resources/onsite/app/interview/conversation/conversations.txt");
    private static final Path PLAYED = Path.of("target/conversations.txt");
    private static final String RESULT = "    ";

    /// One for each policy of the interviewer.
    private static final List<String> MAIN_FORMATS = List.of("coding", "behavioral");

    private static final ConversationPlayer.StoppedClock CLOCK = new ConversationPlayer.StoppedClock();

    @TempDir
    private static Path home;

    private static Server server;

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(PLAYED, "");

        server = Server.start(TestContext.of(home, System.err, CLOCK), 0);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Stream<Named<List<String>>> conversations(boolean main) throws IOException {
        return Stream.of(Files.readString(RECORDED).split("\n\n"))
                .map(paragraph -> paragraph.lines().toList())
                .filter(lines -> MAIN_FORMATS.contains(lines.getFirst().split(" ")[0]) == main)
                .map(lines -> Named.of(lines.getFirst(), lines));
    }

    static Stream<Named<List<String>>> mainFormats() throws IOException {
        return conversations(true);
    }

    static Stream<Named<List<String>>> otherFormats() throws IOException {
        return conversations(false);
    }

    @ParameterizedTest
    @MethodSource("mainFormats")
    void aConversationGoesAsRecorded(List<String> recorded) throws Exception {
        CLOCK.pass(Duration.ofHours(2));
        ConversationPlayer player = ConversationPlayer.begin(server, CLOCK, recorded.getFirst());
        List<String> played = new ArrayList<>(List.of(recorded.getFirst()));
        for (String step : recorded.subList(1, recorded.size())) {
            if (!step.startsWith(RESULT)) {
                played.add(step);
                played.add(RESULT + player.play(step));
            }
        }
        Files.writeString(PLAYED, String.join("\n", played) + "\n\n", StandardOpenOption.APPEND);

        assertThat(played).containsExactlyElementsOf(recorded);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("otherFormats")
    void soDoesOneOfAnyOtherFormat(List<String> recorded) throws Exception {
        aConversationGoesAsRecorded(recorded);
    }
}
