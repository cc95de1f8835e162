package onsite.labs.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.linearizability.SearchBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TxnWorkloadTest {
    /// `w0=1 r1=2 ; r0=1` are two transactions, one after the other; `&` makes them overlap. `-` is
    /// null. A transaction that starts with `!` aborts, and one with `?` times out.
    private static Script history(ConsistencyModel model, String text) {
        var script = new Script(new TxnWorkload(model, new Random(1)));
        int client = 0;
        for (String group : text.split(";")) {
            boolean first = true;
            for (String transaction : group.split("&")) {
                String steps = Pattern.compile("([rw])(\\d)=(\\S+)")
                        .matcher(transaction)
                        .results()
                        .map(it -> "['%s',%s,%s]"
                                .formatted(it.group(1), it.group(2), it.group(3).replace("-", "null")))
                        .collect(Collectors.joining(",", "{'type':'txn','txn':[", "]}"));
                String request = steps.replaceAll("('r',\\d),\\w+", "$1,null");
                String response = transaction.contains("!") ? Script.error(30) : transaction.contains("?") ? "" : steps;
                script = first
                        ? script.then(++client, request, response)
                        : script.meanwhile(++client, request, response);
                first = false;
            }
        }
        return script;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    w0=1 ; r0=7                          | READ_UNCOMMITTED    | nobody had written that
                    r0=1 ; w0=1                          | READ_UNCOMMITTED    | nobody had written that
                    w0=1 r0=-                            | READ_UNCOMMITTED    | key 0 = null after it had written 1
                    r0=1 w0=1                            | READ_UNCOMMITTED    | before it wrote that
                    w0=1 r1=1 w1=2 & w1=1 r0=1 w0=2      | READ_UNCOMMITTED    | (G0)
                    ! w0=1 ; r0=1                        | READ_COMMITTED      | (G1a)
                    w0=1 w0=2 & r0=1                     | READ_COMMITTED      | (G1b)
                    w0=1 r1=1 & w1=1 r0=1                | READ_COMMITTED      | (G1c)
                    w0=1 ; r0=1 w0=2 & r0=1 w0=3         | SERIALIZABLE        | (G2)
                    r0=- w1=1 & r1=- w0=1 ; r0=1         | SERIALIZABLE        | (G2)
                    w0=1 w1=1 & r0=1 r1=-                | SERIALIZABLE        | (G2)
                    w0=1 & w0=2 r0=1 ; r0=1              | SERIALIZABLE        | after it had written 2
                    w0=1 w1=1 & w0=2 w1=2 ; r0=1 r1=2    | SERIALIZABLE        | no order of the transactions
                    w0=1 ; w0=2 ; r0=1                   | STRICT_SERIALIZABLE | stale read
                    w0=1 & w0=2 ; r0=1 ; r0=2            | STRICT_SERIALIZABLE | no order of the transactions
                    """)
    void eachAnomalyIsInvalidFromItsModelOn(String text, ConsistencyModel from, String words) {
        assertThat(history(from, text).result()).contains(words);
        for (ConsistencyModel model : ConsistencyModel.values()) {
            assertThat(history(model, text).result())
                    .as("%s", model)
                    .startsWith(model.includes(from) ? "INVALID" : "VALID");
        }
    }

    @ParameterizedTest
    @EnumSource(ConsistencyModel.class)
    void aTransactionThatTimedOutMayCommitLaterOrNever(ConsistencyModel model) {
        assertThat(history(model, "? w0=1 w1=1 ; ? w2=1 ; r0=- ; r0=1 r1=1 r2=-")
                        .result())
                .startsWith("VALID");
    }

    @Test
    void aSearchThatGivesUpIsNotValid() {
        assertThat(history(ConsistencyModel.SERIALIZABLE, "w0=1 ; w0=2 ; r0=1").result(SearchBudget.states(0)))
                .startsWith("UNKNOWN");
    }

    @Test
    void nodesThatStoreNothingAreNotValid() {
        assertThat(history(ConsistencyModel.READ_UNCOMMITTED, "w0=1 ; r0=-").result())
                .startsWith("UNKNOWN");
    }

    @Test
    void theAnswerRepeatsTheOperations() {
        var script = new Script(new TxnWorkload(ConsistencyModel.READ_UNCOMMITTED, new Random(1)));

        assertThat(script.then(1, "{'type':'txn','txn':[['w',0,1]]}", "{'txn':[['w',0,2]]}")
                        .result())
                .isEqualTo("INVALID: n0 turned the operation [\"w\",0,1] into [\"w\",0,2].");
    }
}
