package onsite.runner.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import onsite.exercise.Signature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerDecoderTest {
    private static final String[] PIECES =
            "|[|]|{|}|,|:|\"| |0|1|2|-1|-2|2147483647|99999999999999999999|1.5|NaN|null|[]|{}|\"links\"|\"given\":[0],"
                    .split("\\|", -1);

    @Test
    void aTableThatWouldFillTheHeapHasTheWrongShape() {
        var decoder = new AnswerDecoder(
                new Signature.Function(Signature.Method.parse("f() -> GraphNode"), new Signature.Answer.Returned()));
        String payload = "{\"GraphNode\":[0],\"links\":[5000000" + ",0".repeat(5_000_000) + "]}";

        assertThatThrownBy(() -> decoder.decode("[]", payload)).hasMessageContaining("far more nodes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    f(a: int) -> ListNode | return | [0] | {"ListNode":[1,2],"links":[1,0],"given":[]}
                    f(a: int) -> TreeNode[] | return | [0] | [[],{"TreeNode":[1,2],"links":[-1,1,-1,-1]}]
                    f(a: int) -> GraphNode | return | [0] | {"GraphNode":[0,1],"links":[2,1,0,1,0]}
                    f(a: string[]) -> int | a[:return] | [[]] | [2,["a","b,c","]"]]
                    f(a: RandomNode) -> RandomNode | copy of a | [[[7,0]]] | [{"RandomNode":[7],"links":[-1,0],"given":[]},{"RandomNode":[7],"links":[-1,0],"given":[0]}]
                    """)
    void aDamagedAnswerIsDecodedOrHasTheWrongShape(String method, String answer, String input, String payload)
            throws WrongShapeException {
        var decoder = new AnswerDecoder(
                new Signature.Function(Signature.Method.parse(method), Signature.Answer.parse(answer)));
        assertThat(decoder.decode(input, payload)).isNotEqualTo(payload);
        var random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            var damaged = new StringBuilder(payload);
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(damaged.length() + 1);
                int removed = random.nextInt(10) == 0 ? payload.length() : random.nextInt(3);
                damaged.replace(at, at + removed, PIECES[random.nextInt(PIECES.length)]);
            }
            try {
                var _ = decoder.decode(input, damaged.toString());
            } catch (WrongShapeException e) {
                assertThat(e.getMessage()).isNotBlank();
            } catch (RuntimeException e) {
                throw new AssertionError(damaged.toString(), e);
            }
        }
    }
}
