package onsite.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AnswerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a":2}                          | {"b":2.000}               | true
            {"a":0.33333333}                 | {"a":0.3333334}           | true
            {"a":0.333}                      | {"a":0.3333}              | false
            {"a":"2"}                        | {"a":2}                   | false
            {"a":null}                       | {"a":0}                   | false
            {"a":null}                       | {"a":"NULL"}              | false
            {"a":"2025-03-01T00:00:00+00:00"} | {"a":"2025-03-01"}       | true
            {"a":"2025-03-01T00:00:00.5"}    | {"a":"2025-03-01"}        | false
            {"b":1,"A":2}                    | {"a":2,"b":1}             | true
            {"x":1,"x":2}                    | {"a":1,"b":2}             | true
            {"x":2,"y":1}                    | {"a":1,"b":2}             | false
            {"a":1},{"a":2}                  | {"a":2},{"a":1}           | true
            {"a":1},{"a":1}                  | {"a":1}                   | false
            """)
    void rowsAreComparedByValue(String actual, String expected, boolean same) throws IOException {
        assertThat(Answer.parse("[" + actual + "]").matches(Answer.parse("[" + expected + "]"), false))
                .isEqualTo(same);
    }
}
