package onsite.localmodels.models;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import onsite.exercise.KebabCaseEnum;

/// A pretrained model that Onsite can use.
public enum PretrainedModel implements KebabCaseEnum {
    /// The sentence embedding model, all-MiniLM-L6-v2.
    MEANING,

    /// The English speech-to-text model, Whisper.
    HEARING;

    /// @param repository the model's name on the Hugging Face Hub
    /// @param path inside the repository, and inside the model's folder
    public record File(String repository, String revision, String path, long bytes, String sha256) {}

    public List<File> files() {
        try (InputStream in = PretrainedModel.class.getResourceAsStream("files.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .filter(line -> line[0].equals(id()))
                    .map(line -> new File(line[1], line[2], line[3], Long.parseLong(line[4]), line[5]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long bytes() {
        return files().stream().mapToLong(File::bytes).sum();
    }
}
