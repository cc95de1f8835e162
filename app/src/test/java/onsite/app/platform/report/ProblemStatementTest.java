package onsite.app.platform.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProblemStatementTest {
    @Test
    void anExampleWrapsBetweenItsValues() {
        assertThat(ProblemStatement.wrappable("[\"a<b\",\"tea\"], 1").text()).isEqualTo("[\"a&lt;b\",<wbr>\"tea\"], 1");
    }
}
