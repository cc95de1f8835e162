package onsite.listening;

import java.nio.file.Path;
import onsite.listening.models.Model;
import onsite.listening.models.Models;

/// The real models, which `./check install` fetches once.
public final class TestModels {
    public static final Path FOLDER =
            Path.of("../../target/models").toAbsolutePath().normalize();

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
