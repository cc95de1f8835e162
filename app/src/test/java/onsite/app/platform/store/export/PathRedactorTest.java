package onsite.app.platform.store.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import onsite.app.exercises.assisted.AssistedEntries;
import onsite.app.platform.store.Store;
import onsite.codebase.assisted.round.AssistedEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathRedactorTest {
    @Test
    void theFolderOfARoundStaysHereAndItsExportDoesNotDiffer(@TempDir Path home) throws IOException {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            var began = new AssistedEvent.Began("payouts", "7", "", "/home/anna/my work/payouts", Map.of());
            store.journal().entries(AssistedEntries.KIND).append("01kbn2c0e0000000000000000a", began, Instant.EPOCH);
            var archive = new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty());
            var out = new ByteArrayOutputStream();
            archive.write(out, Instant.EPOCH);

            assertThat(out.toString(StandardCharsets.UTF_8))
                    .contains("…/payouts")
                    .doesNotContain("anna");
            ImportResult again = archive.read(new ByteArrayInputStream(out.toByteArray()), "it");
            assertThat(again.differences()).isEmpty();
            assertThat(store.journal().entries(AssistedEntries.KIND).all("01kbn2c0e0000000000000000a"))
                    .hasSize(1);
        }
    }

    @Test
    void aJudgementLosesThePathsOfTheMachineButNotThoseOfATest() {
        String judgement = """
                {"input":"/srv/my data/a","printed":"File \\"/usr/lib/python3/json/decoder.py\\"\\n\\t/opt/go/src/a.go:3",\
                "message":"/srv/my data/cache/x and /tmp/onsite-7/run failed on /a/b/c, see https://a.org/b/c.py"}\
                """;

        assertThat(new PathRedactor(Path.of("/srv/my data")).outOfJudgement(judgement))
                .isEqualTo("""
                        {"input":"/srv/my data/a","printed":"File \\"…/decoder.py\\"\\n\\t…/a.go:3",\
                        "message":"…/x and …/run failed on /a/b/c, see https://a.org/b/c.py"}\
                        """);
    }
}
