package onsite.app.admin.authoring;

import java.io.IOException;
import java.nio.file.Path;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.BadInputException;
import onsite.catalog.ProblemSkeleton;
import onsite.exercise.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "new", description = "Creates a problem. Each file tells you what to fill in.")
public final class ContentNewCommand implements Runnable {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "KIND", description = "problem")
    private String kind = "";

    @Parameters(index = "1", paramLabel = "SLUG", description = "its name, such as two-sum")
    private String slug = "";

    public ContentNewCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        try {
            Path folder = ProblemSkeleton.write(kind, new Slug(slug), context.content());
            var out = context.out();
            out.println("Wrote " + folder + ".");
            out.println("Fill in its files, then run ./onsite content check " + slug + ".");
        } catch (IllegalArgumentException e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new BadInputException("The package can't be written: " + e.getMessage() + ".", e);
        }
    }
}
