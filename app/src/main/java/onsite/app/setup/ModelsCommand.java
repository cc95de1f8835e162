package onsite.app.setup;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import onsite.app.command.Surroundings;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.app.text.Text;
import onsite.listening.models.Model;
import onsite.listening.models.ModelException;
import onsite.listening.models.Models;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "models", description = "Shows or installs the embedding and speech-to-text models.")
public final class ModelsCommand implements Callable<Integer> {
    private static final int LABEL = 10;

    private final Surroundings surroundings;

    public ModelsCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() {
        Models models = surroundings.models();
        for (Model model : Model.values()) {
            var row = ModelsView.Row.of(model, models);
            println(Text.padded(model.id(), LABEL) + row.state() + ". " + row.about());
        }
        println(Text.padded("folder", LABEL) + models.folder());
        return Exit.DONE;
    }

    /// `onsite models fetch`.
    @Command(name = "fetch", description = "Installs the models, and verifies their checksums.")
    public static final class Fetch implements Callable<Integer> {
        private final Surroundings surroundings;

        @Option(
                names = "--from",
                paramLabel = "FOLDER",
                description = "Copies them from a folder instead of the model hub.")
        private @Nullable Path from;

        public Fetch(Surroundings surroundings) {
            this.surroundings = surroundings;
        }

        @Override
        public Integer call() {
            Models models = surroundings.models();
            Models.Source source = from == null ? Hub.of(surroundings.environment()) : Models.from(from);
            for (Model model : Model.values()) {
                try {
                    models.install(model, source, _ -> {});
                } catch (ModelException e) {
                    throw new BadInput(String.valueOf(e.getMessage()), e);
                }
                String size = ModelsView.megabytes(model.bytes());
                surroundings.terminal().out().println("The model for " + model.id() + " is installed (" + size + ").");
            }
            return Exit.DONE;
        }
    }

    private void println(String line) {
        surroundings.terminal().out().println(line);
    }
}
