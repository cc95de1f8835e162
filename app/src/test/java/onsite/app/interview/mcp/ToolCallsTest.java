package onsite.app.interview.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ToolCallsTest {
    @Test
    void aSlowCallReturnsAndItsResultComesLater() {
        var calls = new ToolCalls(Duration.ofMillis(1));
        var verdict = new CompletableFuture<String>();

        List<String> waiting = calls.run(verdict::get);
        assertThat(waiting.getFirst()).contains("still working", "get_result with call = 1");
        assertThat(calls.page(1, 1)).isEqualTo(waiting);

        verdict.complete("Accepted");
        assertThat(Stream.generate(() -> calls.page(1, 1))
                        .dropWhile(waiting::equals)
                        .findFirst()
                        .orElseThrow())
                .startsWith("Accepted");
    }

    @Test
    void aLongResultComesWholeAndInPagesThatSplitNoCharacter() {
        var calls = new ToolCalls(ToolCalls.PATIENCE);
        String text = "A line.\n".repeat(1000) + "a" + "🙂".repeat(2000);

        List<String> whole = calls.run(() -> text);
        assertThat(whole.getFirst()).isEqualTo(text);
        assertThat(whole.getLast()).contains("4 pages");
        List<String> pages = IntStream.rangeClosed(1, 4)
                .mapToObj(page -> calls.page(1, page).getFirst())
                .toList();
        assertThat(String.join("", pages)).isEqualTo(text);
        assertThat(pages).allMatch(page -> page.getBytes(UTF_8).length < 7_500);
        assertThatThrownBy(() -> calls.page(1, 5)).hasMessageContaining("no page 5");
        assertThatThrownBy(() -> calls.page(2, 1)).hasMessageContaining("no result for call 2");
    }
}
