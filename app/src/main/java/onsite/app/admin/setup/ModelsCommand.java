package onsite.app.admin.setup;

import java.nio.file.Path;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.TextLayout;
import onsite.localmodels.models.ModelException;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.models.PretrainedModel;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "models", description = "Shows or installs the embedding and speech-to-text models.")
public final class ModelsCommand implements Runnable {
    private static final int LABEL = 10;

    private final CommandContext context;

    public ModelsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        ModelStore models = context.models();
        for (PretrainedModel model : PretrainedModel.values()) {
            var row = ModelsView.Row.of(model, models);
            println(TextLayout.padded(model.id(), LABEL) + row.state() + ". " + row.about());
        }
        println(TextLayout.padded("folder", LABEL) + models.folder());
    }

    /// `onsite models fetch`.
    @Command(name = "fetch", description = "Installs the models, and verifies their checksums.")
    public static final class Fetch implements Runnable {
        private final CommandContext context;

        @Option(
                names = "--from",
                paramLabel = "FOLDER",
                description = "Copies them from a folder instead of the model hub.")
        private @Nullable Path from;

        public Fetch(CommandContext context) {
            this.context = context;
        }

        @Override
        public void run() {
            ModelStore models = context.models();
            ModelStore.Source source = from == null ? ModelDownloader.of(context.environment()) : ModelStore.from(from);
            for (PretrainedModel model : PretrainedModel.values()) {
                try {
                    models.install(model, source, _ -> {});
                } catch (ModelException e) {
                    throw new BadInputException(String.valueOf(e.getMessage()), e);
                }
                String size = ModelsView.megabytes(model.bytes());
                context.out().println("The model for " + model.id() + " is installed (" + size + ").");
            }
        }
    }

    private void println(String line) {
        context.out().println(line);
    }
}
