package onsite.app.platform.modelclient;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.terminal.AtomicFile;

/// Remembers in a file that the model in Setup passed an exam. A pass belongs to the address, the model's name and the
/// version of the exam. It expires, because a name can hide a new model.
record ExamPass(Path file, int version) {
    static final Duration VALID = Duration.ofDays(30);

    boolean isHeldBy(LlmEndpoint server, Instant now) {
        try {
            List<String> lines = Files.readAllLines(file);
            return lines.size() == 2
                    && lines.getFirst().equals(examinee(server))
                    && Instant.parse(lines.getLast()).plus(VALID).isAfter(now);
        } catch (IOException | DateTimeException e) {
            return false;
        }
    }

    void grant(LlmEndpoint server, Instant now) {
        write(file, examinee(server) + "\n" + now + "\n");
    }

    String examinee(LlmEndpoint server) {
        return server + ", exam " + Integer.toHexString(version);
    }

    static void write(Path to, String text) {
        try {
            AtomicFile.write(to, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new StoreException("Onsite can't write " + to + ".", e);
        }
    }
}
