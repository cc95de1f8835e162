package onsite.systems.blocks.ids;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShortCodeGeneratorTest {
    private static final byte[] SECRET = {1, 2, 3};

    @Test
    @Tag("slow")
    void serversNeverIssueTheSameCode() {
        var seen = new HashSet<String>();
        long lastId = 0;
        for (int restart = 0; restart < 3; restart++) {
            long highest = lastId;
            for (int server = 0; server < ShortCodeGenerator.SERVERS; server++) {
                var codes = new ShortCodeGenerator(SECRET, server, lastId);
                for (int i = 0; i < 1_000; i++) {
                    ShortCodeGenerator.Code code = codes.next();
                    assertThat(seen.add(code.text())).as(code.text()).isTrue();
                    assertThat(code.text()).matches("[0-9a-z]{1,8}");
                    highest = Math.max(highest, code.id());
                }
            }
            lastId = highest;
        }
    }

    @Test
    void anotherSecretGivesOtherCodes() {
        assertThat(new ShortCodeGenerator(SECRET, 0, 0).next())
                .isNotEqualTo(new ShortCodeGenerator(new byte[] {4}, 0, 0).next());
    }
}
