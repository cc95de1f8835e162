package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonRepliesTest {
    private static Optional<String> said(String reply) {
        return Optional.ofNullable(JsonReplies.values(reply, List.of("a1")).get("a1"))
                .map(value -> value.path("own").asText());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a1\": {\"own\": \"yes\"}}",
                "Sure! Here's the JSON {as requested}:\n\n```json\n{\"a1\": {\"own\": \"yes\"}}\n```\n\nLet me know if you need more.",
                "json\r\nCopy code\r\n{\r\n\u00a0\u00a0\"a1\": {\"own\": \"yes\"}\r\n}",
                "\ufeff{\"a1\": {\"own\": \"yes\",},}",
                "{“a1”: {“own”: “yes”}}",
                "{\"a1\": {\"why\": \"You say “I did”.\", \"own\": \"yes\"}}",
                "{\"a1\": {\"why\": \"two\nlines, it\\'s so\", // a comment\n\"own\": \"yes\"}}",
                "<think>Maybe {\"a1\": {\"own\": \"no\"}}. Wait.</think>{\"a1\": {\"own\": \"yes\"}}",
                "{\"answers\": [{\"a1\": {\"own\": \"yes\"}}]}",
                "```json\n{\"a1\": {\"own\": \"yes\"}}\n```\nAnd the next:\n```json\n{\"b2\": {\"own\": \"no\"}}\n```"
            })
    void aReplyIsFoundAsChatsSendIt(String reply) {
        assertThat(said(reply)).contains("yes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "I can't help with that.",
                "{}",
                "[\"a1\"]",
                "{\"id\": \"a1\"}",
                "{\"quote\": \"{\\\"a1\\\": {}}\"}"
            })
    void otherTextIsNoReply(String reply) {
        assertThat(said(reply)).isEmpty();
    }

    @Test
    void anyValueSurvivesAnyProseAndNoCutOffReplyCounts() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            String value = noise(random);
            ObjectNode reply = Resources.JSON.createObjectNode();
            reply.putObject("a1").put("own", value);
            String json = random.nextBoolean() ? reply.toString() : reply.toPrettyString();

            assertThat(said(noise(random) + json + noise(random)))
                    .as("seed %d", seed)
                    .contains(value);
            assertThat(said(noise(random) + json.substring(0, random.nextInt(json.length()))))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    private static String noise(Random random) {
        String characters = "{}[]\"“”\\/*:,` \nabü";
        return random.ints(random.nextInt(40), 0, characters.length())
                .mapToObj(i -> characters.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    @Test
    void deepNestingIsNoReplyAndNoError() {
        assertThat(said("{\"a1\":" + "[".repeat(100_000))).isEmpty();
    }
}
