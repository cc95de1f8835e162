package onsite.app;

import java.nio.file.Path;
import onsite.listening.models.Model;
import onsite.listening.models.Models;
import onsite.listening.questions.Understanding;

/// The real models, which `./check install` fetches once.
public final class TestModels {
    public static final Path FOLDER =
            Path.of("../target/models").toAbsolutePath().normalize();

    /// As on a computer without models.
    public static final Understanding WORDS_ALONE = new Understanding(new Models(FOLDER.resolve("none")));

    private static final Models MODELS = new Models(FOLDER);

    private TestModels() {}

    /// Fails the test if they're missing.
    public static Models models() {
        for (Model model : Model.values()) {
            if (MODELS.find(model).isEmpty()) {
                throw new AssertionError("Run ./check install, which fetches the models into " + FOLDER);
            }
        }
        return MODELS;
    }
}
