package onsite.app.platform.modelclient;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.text.RecordJson;
import onsite.rubrics.Exam;
import onsite.rubrics.Finding;

/// Gives the readers' exam to the model in Setup, and remembers its [ExamPass].
public record ExamRecord(Path file) {

    /// @param findings for the first answers of an unfinished exam
    record Progress(String examinee, Instant began, List<Map<String, Finding>> findings) {
        Progress with(List<Map<String, Finding>> all) {
            return new Progress(examinee, began, all);
        }
    }

    public boolean hasPassed(LlmEndpoint server, Instant now) {
        return pass().isHeldBy(server, now);
    }

    /// Gives the exam, unless the model has passed it. An exam that was interrupted goes on where it stopped.
    ///
    /// @return why the model failed, as sentences; empty if it passed
    public Optional<String> examine(LanguageModelClient model, Instant now) throws Unavailable {
        LlmEndpoint server = model.server();
        if (hasPassed(server, now)) {
            return Optional.empty();
        }
        Progress before = progress(server, now).orElse(new Progress(pass().examinee(server), now, List.of()));
        Optional<String> failure = model.reader().examine(before.findings(), findings -> save(before.with(findings)));
        if (failure.isEmpty()) {
            pass().grant(server, now);
        }
        forgetProgress();
        return failure;
    }

    private Optional<Progress> progress(LlmEndpoint server, Instant now) {
        try {
            return Optional.of(RecordJson.read(Files.readString(progressFile()), Progress.class))
                    .filter(it -> it.examinee().equals(pass().examinee(server)))
                    .filter(it -> it.began().plus(ExamPass.VALID).isAfter(now));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void save(Progress progress) {
        ExamPass.write(progressFile(), RecordJson.write(progress));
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

    private ExamPass pass() {
        return new ExamPass(file, Exam.WHOLE.version());
    }
}
