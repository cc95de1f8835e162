package onsite.debrief;

import static onsite.debrief.Rounds.ROUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.List;
import java.util.Map;
import java.util.Random;
import onsite.debrief.DebriefRequest.Unusable;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// No text makes the readers throw, hang or overflow the stack. The time limit only catches a runaway pattern.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RandomRepliesTest {
    private static final int LONG = 200_000;
    private static final DebriefRequest REQUEST =
            new DebriefRequest(ROUND.withClaims(List.of(new Round.Claim("loops", "They loop."))), List.of());
    private static final String END = Rounds.end(REQUEST);
    private static final List<String> PIECES = List.of(
            "\"",
            "“",
            "”",
            "'",
            "`",
            "```",
            "~~~",
            "```run judge\n",
            "\n",
            "\r\n",
            " ",
            "> ",
            "[",
            "]",
            "(",
            ")",
            "*",
            "_",
            "\\",
            "$1",
            "…",
            "[2]",
            "[0]",
            "[99999999999]",
            "](",
            "](#line-2)",
            "]:",
            "You said ",
            "two loops",
            "\"two loops\" [2] ",
            "a",
            "🙂",
            "\ud83d",
            "\0",
            "Grade: yes",
            "Level: ",
            "Weaknesses: ",
            "Confirmed: ",
            "C1 ",
            "Check: ",
            END);

    private static String random(long seed, int length) {
        var random = new Random(seed);
        var text = new StringBuilder();
        while (text.length() < length) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }

    private static void readEveryWay(String text) {
        var debrief = Debrief.byFriend(ROUND, Grade.NO, "", Map.of(), "");
        new Coach(ROUND, debrief, List.of(), "", List.of()).answer(List.of(), (_, _) -> text, _ -> {});
        QuoteCheck.withoutLinks(new QuoteCheck(ROUND.timeline()).apply(text));
        for (String reply :
                List.of(text, "Grade: no\n" + text + "\n" + END, "Grade: no\nSo.\nWeaknesses: " + text + "\n" + END)) {
            REQUEST.preview(reply);
            try {
                REQUEST.readWithCheck(reply, Rounds.READER);
            } catch (Unusable e) {
                assertThat(e.sentence()).endsWith(".");
            }
        }
    }

    @Test
    void shortRandomTextIsReadOrRefused() {
        for (int seed = 0; seed < 1_000; seed++) {
            String text = random(seed, seed % 300);
            assertThatCode(() -> readEveryWay(text)).as("seed %d", seed).doesNotThrowAnyException();
        }
    }

    @Test
    void longRandomTextIsReadOrRefused() {
        readEveryWay(random(1, LONG));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {" ", "\n", "\"", "`", "(", "[", "]:", "*", "a", "a'", "[1", "```run judge\n", "Level: mid\n"})
    void aLongRepetitionIsReadOrRefused(String piece) {
        readEveryWay(">" + piece.repeat(LONG / piece.length()) + "x");
    }
}
