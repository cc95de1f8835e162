package onsite.app.platform.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import onsite.app.platform.text.RecordJson;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import org.junit.jupiter.api.Test;

class PracticeEntryParserTest {
    private static final String TYPED = "\"\\{}[],:.-+eE 0019\n\tnulé";

    private final Random random = new Random(7);

    private PracticeEntry any(String reason) {
        return new PracticeEntry(
                "cause" + random.nextInt(1000),
                ExerciseId.of(random.nextBoolean() ? "card:a-b" : "problem:two-sum"),
                Rating.of(random.nextInt(5)),
                reason,
                Duration.ofMillis(random.nextInt(3) * 43_200_000L),
                Instant.ofEpochMilli(random.nextLong(2_000_000_000_000L)));
    }

    @Test
    void readsWhatOnsiteWrites() {
        for (int i = 0; i < 200; i++) {
            PracticeEntry done =
                    any(List.of("", "WA", "Solved in O(n²), with a hint.").get(i % 3));
            assertThat(PracticeEntryParser.read(PracticeEntry.KIND.write(done))).contains(done);
        }
    }

    @Test
    void leavesEscapesToJackson() {
        PracticeEntry done = any("You said \"done\".\n");
        assertThat(PracticeEntry.KIND.read(PracticeEntry.KIND.write(done))).isEqualTo(done);
    }

    @Test
    void neverDisagreesWithJacksonAboutAnEditedText() {
        int read = 0;
        for (int i = 0; i < 20_000; i++) {
            var text = new StringBuilder(PracticeEntry.KIND.write(any("WA")));
            int at = random.nextInt(text.length() + 1);
            String typed = String.valueOf(TYPED.charAt(random.nextInt(TYPED.length())));
            text.replace(at, at + random.nextInt(3), typed.repeat(i % 50 == 0 ? 20 : i % 2));
            Optional<PracticeEntry> done = PracticeEntryParser.read(text.toString());
            if (done.isPresent()) {
                read++;
                assertThat(RecordJson.read(text.toString(), PracticeEntry.class))
                        .isEqualTo(done.get());
            }
        }
        assertThat(read).isBetween(2_000, 18_000);
    }
}
