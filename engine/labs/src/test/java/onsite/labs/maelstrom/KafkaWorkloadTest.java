package onsite.labs.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaWorkloadTest {
    private static final String LIST = "{'type':'list_committed_offsets','keys':['k']}";

    private static String send(int message) {
        return "{'type':'send','key':'k','msg':" + message + "}";
    }

    private static String poll(int from) {
        return "{'type':'poll','offsets':{'k':" + from + "}}";
    }

    /// Messages 1, 2 and 3 are at offsets 10, 20 and 30. Message 4 timed out, and 5 was refused.
    private static Script log() {
        var script = new Script(new KafkaWorkload(RunSettings.Keys.DEFAULT, new Random(1)));
        for (int message = 1; message <= 3; message++) {
            script.then(1, send(message), "{'offset':" + 10 * message + "}");
        }
        return script.then(1, send(4), "").then(1, send(5), Script.error(11));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    0  | [[10,1],[20,2]]        | VALID
                    11 | [[20,2],[25,4],[30,3]] | VALID
                    0  | null                   | UNKNOWN: No poll returned a message
                    0  | [[10,1],[30,3]]        | INVALID: n1's poll returned offset 30 of log "k" but skipped message 2 at offset 20.
                    10 | [[20,2]]               | INVALID: n1's poll returned offset 20 of log "k" but skipped message 1
                    11 | [[10,1]]               | INVALID: n1 returned offset 10 of log "k" to a poll that starts at 11.
                    0  | [[10,1],[10,1]]        | INVALID: n1 returned offset 10 of log "k" after offset 10.
                    0  | [[10,4]]               | INVALID: n1 has message 4 at offset 10 of log "k", where n0 had message 1.
                    31 | [[40,3]]               | INVALID: n1 has message 3 at offset 40 of log "k", but n0 had it at offset 30.
                    31 | [[40,5]]               | INVALID: n1 returned message 5 from log "k", although a definite error
                    31 | [[40,6]]               | INVALID: n1 returned message 6 from log "k", but no client had sent it
                    0  | [10]                   | INVALID: n1's poll_ok has 10 where an offset with its message belongs.
                    """)
    void pollsMayLagButNeverSkipOrInvent(int from, String messages, String result) {
        assertThat(log().then(2, poll(from), "{'msgs':{'k':" + messages + "}}").result())
                .startsWith(result);
    }

    @Test
    void aMessageThatLandsBehindAPollIsLost() {
        assertThat(log().then(2, poll(0), "{'msgs':{'k':[[10,1],[20,2]]}}")
                        .then(3, send(6), "{'offset':15}")
                        .result())
                .contains("skipped message 6 at offset 15");
    }

    @Test
    void aClientsOffsetsIncrease() {
        assertThat(log().then(1, send(6), "{'offset':5}").result()).startsWith("INVALID: n0 gave a message offset 5");
    }

    @ParameterizedTest
    @CsvSource({"0,VALID", "10,VALID", "20,VALID", "21,INVALID"})
    void aCommittedOffsetNeverPassesAnUnprocessedMessage(int listed, String result) {
        Script script = log().then(2, poll(0), "{'msgs':{'k':[[10,1]]}}")
                .then(2, "{'type':'commit_offsets','offsets':{'k':10}}", "")
                .then(3, LIST, "{'offsets':{'k':" + listed + "}}");

        assertThat(script.result()).startsWith(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    [[10,1],[20,2],[30,3]] | [[10,1],[20,2],[30,3]] | VALID   | The final polls returned every acknowledged message.
                    [[10,1],[20,2],[30,3]] | [[10,1]]               | VALID   | n1 never caught up
                    [[10,1],[20,2]]        | [[10,1]]               | INVALID | message 3 at offset 30 of log "k", but no node's final polls returned it.
                    []                     | null                   | INVALID | returned it or 2 more of that log.
                    [[10,1],[20,2],[30,3]] | [[30,3]]               | INVALID | skipped message 1
                    """)
    void someNodeReturnsEveryAcknowledgedMessageInTheEnd(String first, String second, String result, String words) {
        Script script = log().then(2, poll(0), "{'msgs':{'k':[[10,1],[20,2],[30,3]]}}")
                .finalRead(1, poll(0), "{'msgs':{'k':" + first + "}}")
                .finalRead(2, poll(0), "{'msgs':{'k':" + second + "}}");

        assertThat(script.result()).startsWith(result).contains(words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"{'k':10} | VALID", "{} | UNKNOWN: No node ever listed"})
    void nodesThatStoreNoCommitAreNotValid(String listed, String result) {
        Script script = log().then(2, "{'type':'commit_offsets','offsets':{'k':10}}", "{}")
                .finalRead(1, poll(0), "{'msgs':{'k':[[10,1],[20,2],[30,3]]}}")
                .finalRead(1, LIST, "{'offsets':" + listed + "}");

        assertThat(script.result()).startsWith(result);
    }
}
