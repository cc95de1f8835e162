package onsite.app.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import onsite.app.command.Surroundings;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.catalog.text.Wording;
import onsite.exercise.Progress;
import onsite.exercise.Slug;
import onsite.labs.Lab;
import onsite.labs.LabCheck;
import onsite.labs.Labs;
import onsite.workshop.Workplace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "record",
        description = "For authors: writes the shortest story of each broken version, and what the solutions measure.")
public final class LabRecordCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    @Parameters(paramLabel = "LAB", description = "such as like-counter")
    private String name = "";

    public LabRecordCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() throws InterruptedException {
        Lab lab = lab(name.replaceFirst("^lab:", ""));
        Path folder = LabType.folder(surroundings.content(), lab.slug());
        var out = surroundings.terminal().out();
        try (SharedWorkshop shared = surroundings.workshop();
                Workplace place = shared.workshop().enter(Progress.NONE)) {
            new LabCheck(place, lab).record(folder).forEach(out::println);
        } catch (IOException e) {
            throw new BadInput(folder + " can't be recorded: " + e.getMessage() + ".", e);
        }
        out.println("Check the lab: ./onsite content check " + Task.exercise(lab));
        return Exit.DONE;
    }

    private Lab lab(String slug) {
        Labs labs = Labs.read(surroundings.content());
        Lab lab = Slug.isSlug(slug) ? labs.labs().get(new Slug(slug)) : null;
        if (lab != null) {
            return lab;
        }
        throw new BadInput(labs.diagnostics().stream()
                .filter(mistake -> mistake.toString().startsWith(Labs.FOLDER + "/" + slug + "/"))
                .findFirst()
                .map(mistake -> "The lab has a mistake: " + mistake)
                .orElse("There's no lab called "
                        + Wording.quoted(slug)
                        + ". To list all labs, run ./onsite lab list."));
    }
}
