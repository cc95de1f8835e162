package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import onsite.app.platform.store.SubmissionId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JudgingLocksTest {
    private static final SubmissionId ID = new SubmissionId("1".repeat(26));
    private static final SubmissionId OTHER = new SubmissionId("2".repeat(26));

    @TempDir
    private Path directory;

    /// Claims a submission until somebody ends it.
    static final class Server {
        private Server() {}

        public static void main(String[] words) throws IOException {
            System.out.println(JudgingLocks.open(Path.of(words[0])).claim(ID));
            System.in.read();
        }
    }

    @Test
    void aClaimLastsUntilItsProcessIsKilled() throws Exception {
        Path file = directory.resolve("judging.lock");
        Process server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var claims = JudgingLocks.open(file);
                var out = server.inputReader()) {
            assertThat(out.readLine()).isEqualTo("true");
            assertThat(claims.claim(ID)).isFalse();
            assertThat(claims.claim(OTHER)).isTrue();

            server.destroyForcibly().waitFor();
            assertThat(claims.claim(ID)).isTrue();
        } finally {
            server.destroyForcibly();
        }
    }
}
