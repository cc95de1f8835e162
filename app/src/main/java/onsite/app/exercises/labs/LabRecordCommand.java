package onsite.app.exercises.labs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.catalog.text.ErrorText;
import onsite.exercise.JudgingListener;
import onsite.exercise.Slug;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;
import onsite.labs.LabCheck;
import onsite.runner.ExecutionSlot;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "record",
        description = "For authors: writes the shortest story of each broken version, and what the solutions measure.")
public final class LabRecordCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "LAB", description = "such as like-counter")
    private String name = "";

    public LabRecordCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        Lab lab = lab(name.replaceFirst("^lab:", ""));
        Path folder = LabType.folder(context.content(), lab.slug());
        var out = context.out();
        try (SharedProgramRunner shared = context.programRunner();
                ExecutionSlot slot = shared.runner().acquire(JudgingListener.NONE)) {
            new LabCheck(slot, lab).record(folder).forEach(out::println);
        } catch (IOException e) {
            throw new BadInputException(folder + " can't be recorded: " + e.getMessage() + ".", e);
        }
        out.println("Check the lab: ./onsite content check " + LabType.id(lab));
        return ExitCode.DONE;
    }

    private Lab lab(String slug) {
        LabCatalog labs = LabCatalog.read(context.content());
        Lab lab = Slug.isSlug(slug) ? labs.labs().get(new Slug(slug)) : null;
        if (lab != null) {
            return lab;
        }
        throw new BadInputException(labs.diagnostics().stream()
                .filter(mistake -> mistake.toString().startsWith(LabCatalog.FOLDER + "/" + slug + "/"))
                .findFirst()
                .map(mistake -> "The lab has a mistake: " + mistake)
                .orElse("There's no lab called "
                        + ErrorText.quoted(slug)
                        + ". To list all labs, run ./onsite lab list."));
    }
}
