package onsite.localmodels;

import java.nio.file.Path;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.models.PretrainedModel;

/// The real models, which `./check install` fetches once.
public final class TestModels {
    public static final Path FOLDER =
            Path.of("../../target/models").toAbsolutePath().normalize();

    private static final ModelStore MODELS = new ModelStore(FOLDER);

    private TestModels() {}

    /// Fails the test if they're missing.
    public static ModelStore models() {
        for (PretrainedModel model : PretrainedModel.values()) {
            if (MODELS.find(model).isEmpty()) {
                throw new AssertionError("Run ./check install, which fetches the models into " + FOLDER);
            }
        }
        return MODELS;
    }
}
