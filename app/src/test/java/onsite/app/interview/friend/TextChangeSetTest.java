package onsite.app.interview.friend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextChangeSetTest {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final List<String> PIECES =
            List.of("a", "\n", "\n\n", "😀", "\ud83d", "\0", "\"", "\\", "é", "\u2028", "return ");

    /// A change, and what it makes of a text, computed without [TextChangeSet].
    record Made(ArrayNode json, String result) {
        static Made in(String text, Random random) {
            ArrayNode json = JSON.arrayNode();
            var result = new StringBuilder();
            int at = 0;
            do {
                int old = random.nextInt(text.length() - at + 1);
                if (random.nextInt(3) > 0) {
                    json.add(old);
                    result.append(text, at, at + old);
                } else {
                    String typed = typed(random);
                    ArrayNode part = json.addArray().add(old);
                    if (!typed.isEmpty() || random.nextBoolean()) {
                        Stream.of(typed.split("\n", -1)).forEach(part::add);
                    }
                    result.append(typed);
                }
                at += old;
            } while (at < text.length() || random.nextBoolean());
            return new Made(json, result.toString());
        }

        private static String typed(Random random) {
            return random.ints(random.nextInt(6), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
        }
    }

    @Test
    void anyChangeHasTheRightLengthsAndSurvivesAsAscii() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            String text = "";
            for (int i = 0; i < 20; i++) {
                Made made = Made.in(text, random);
                String stored = TextChangeSet.of(made.json()).json();
                TextChangeSet change = TextChangeSet.read(stored);

                assertThat(stored).as("seed %d", seed).matches("[ -~]*");
                assertThat(change.before()).as("seed %d", seed).isEqualTo(text.length());
                assertThat(change.after())
                        .as("seed %d", seed)
                        .isEqualTo(made.result().length());
                assertThat(change.apply(text)).as("seed %d", seed).isEqualTo(made.result());
                text = made.result();
            }
        }
    }

    @Test
    void anyJsonIsRefusedOrHasTheLengthsThatItClaims() {
        int accepted = 0;
        for (int seed = 0; seed < 5000; seed++) {
            JsonNode json = anything(new Random(seed), 0);
            TextChangeSet change;
            try {
                change = TextChangeSet.of(json);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageEndingWith(".");
                continue;
            }
            accepted++;
            assertThat(change.apply("x".repeat(change.before())))
                    .as("seed %d: %s", seed, json)
                    .hasSize(change.after())
                    .doesNotContain("\r");
        }
        assertThat(accepted).isBetween(500, 4500);
    }

    private static JsonNode anything(Random random, int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(depth > 2 ? 2 : 0, 10)) {
            case 0, 1 -> {
                ArrayNode list = JSON.arrayNode();
                random.ints(random.nextInt(4)).forEach(_ -> list.add(anything(random, depth + 1)));
                yield list;
            }
            case 2 -> JSON.numberNode(random.nextBoolean() ? Integer.MAX_VALUE : -1);
            case 3 ->
                random.nextBoolean() ? JSON.numberNode(1.5) : JSON.objectNode().put("0", 1);
            case 4, 5 -> JSON.textNode(List.of("", "ab", "3", "a\rb").get(random.nextInt(4)));
            default -> JSON.numberNode(random.nextInt(5));
        };
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5",
                "[[]]",
                "[\"5\"]",
                "[-1]",
                "[[0, 1]]",
                "[[0, \"a\\nb\"]]",
                "[2147483647, 2147483647, 2]",
                "[100000, [0, \"x\"]]"
            })
    void refuses(String json) {
        assertThatIllegalArgumentException().isThrownBy(() -> TextChangeSet.read(json));
    }
}
