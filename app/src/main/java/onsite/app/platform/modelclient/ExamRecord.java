package onsite.app.platform.modelclient;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.terminal.AtomicFile;
import onsite.app.platform.text.RecordJson;
import onsite.rubrics.Exam;
import onsite.rubrics.Finding;

/// Remembers that the model in Setup passed the readers' exam. A pass belongs to the address, the model's name and the
/// version of the exam. It expires, because a name can hide a new model.
public record ExamRecord(Path file) {
    private static final Duration VALID = Duration.ofDays(30);

    /// @param findings for the first answers of an unfinished exam
    record Progress(String examinee, Instant began, List<Map<String, Finding>> findings) {
        Progress with(List<Map<String, Finding>> all) {
            return new Progress(examinee, began, all);
        }
    }

    public boolean hasPassed(LlmEndpoint server, Instant now) {
        try {
            List<String> lines = Files.readAllLines(file);
            return lines.size() == 2
                    && lines.getFirst().equals(examinee(server))
                    && Instant.parse(lines.getLast()).plus(VALID).isAfter(now);
        } catch (IOException | DateTimeException e) {
            return false;
        }
    }

    /// Gives the exam, unless the model has passed it. An exam that was interrupted goes on where it stopped.
    ///
    /// @return why the model failed, as sentences; empty if it passed
    public Optional<String> examine(LanguageModelClient model, Instant now) throws Unavailable {
        LlmEndpoint server = model.server();
        if (hasPassed(server, now)) {
            return Optional.empty();
        }
        Progress before = progress(server, now).orElse(new Progress(examinee(server), now, List.of()));
        Optional<String> failure = model.reader().examine(before.findings(), findings -> save(before.with(findings)));
        if (failure.isEmpty()) {
            write(file, examinee(server) + "\n" + now + "\n");
        }
        forgetProgress();
        return failure;
    }

    private Optional<Progress> progress(LlmEndpoint server, Instant now) {
        try {
            return Optional.of(RecordJson.read(Files.readString(progressFile()), Progress.class))
                    .filter(it -> it.examinee().equals(examinee(server)))
                    .filter(it -> it.began().plus(VALID).isAfter(now));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void save(Progress progress) {
        write(progressFile(), RecordJson.write(progress));
    }

    private void forgetProgress() {
        try {
            Files.deleteIfExists(progressFile());
        } catch (IOException e) {
            throw new StoreException("Onsite can't delete " + progressFile() + ".", e);
        }
    }

    private Path progressFile() {
        return file.resolveSibling("language-model-exam-progress.json");
    }

    private static void write(Path to, String text) {
        try {
            AtomicFile.write(to, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new StoreException("Onsite can't write " + to + ".", e);
        }
    }

    private static String examinee(LlmEndpoint server) {
        return server + ", exam " + Integer.toHexString(Exam.WHOLE.version());
    }
}
