package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NoteEvidenceTest {

    @Test
    void aNoteOfATurnNeedsAQuoteAndAKnownSubject() {
        var request = new TurnRequest(
                        "",
                        new LinkedHashMap<>(),
                        new LinkedHashMap<>(),
                        "",
                        List.of(new Exchange("It's O(1) space.", "I think it takes linear time.")))
                .listeningFor(new TreeMap<>(Map.of("time", "", "space", "")));
        Turn turn = request.check("""
                {"say": "", "heard": [{"about": "time", "value": "O(n)", "quote": "linear time"},
                  {"about": "space", "value": "O(1)", "quote": "O(1) space"},
                  {"about": "score", "value": "20", "quote": "linear time"}]}""").orElseThrow();
        assertThat(turn.heard()).containsExactly(new Turn.Heard("time", "O(n)", "linear time"));
        assertThat(turn.examined()).isFalse();
    }
}
