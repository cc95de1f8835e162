package onsite.systems.videostreaming;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.queue.JobQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TranscoderTest {
    @Test
    void pausesAfterAFailure(@TempDir Path folder) throws Exception {
        try (var database = Database.sqlite(folder.resolve("data.db"));
                var queue = new JobQueue(database, Clock.systemUTC());
                var transcoder = new Transcoder(new VideoFolders(folder), queue)) {
            Duration idle = transcoder.step();
            assertThat(idle).isPositive();
            database.lose(100);
            assertThat(transcoder.step()).isGreaterThan(idle);
            database.lose(0);
            assertThat(transcoder.step()).isEqualTo(idle);
        }
    }
}
