package onsite.app.exercises.labs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.web.JsonResponses;
import onsite.exercise.text.HumanFormat;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists the labs.")
public final class LabListCommand implements Runnable {
    private final CommandContext context;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    public LabListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        List<Lab> labs = LabCatalog.read(context.content()).inOrder();
        if (labs.isEmpty()) {
            throw new BadInputException("There are no labs at "
                    + context.content()
                    + ". Run ./onsite, or set ONSITE_CONTENT to a folder that contains labs/.");
        }
        var out = context.out();
        if (json) {
            out.println(json(labs));
            return;
        }
        String chapter = "";
        for (Lab lab : labs) {
            String own = lab.chapter().title();
            if (!own.equals(chapter)) {
                out.println(chapter.isEmpty() ? own : "\n" + own);
                chapter = own;
            }
            out.printf(
                    "  %-20s %-24s %-8s %-10s %s%n",
                    lab.slug(),
                    lab.name(),
                    lab.difficulty().id(),
                    HumanFormat.count(lab.stages().size(), "stage"),
                    HumanFormat.minutes(lab.minutes()));
        }
        out.println();
        out.println("Start one: ./onsite start lab:" + labs.getFirst().slug() + " --lang python");
    }

    private static ObjectNode json(List<Lab> labs) {
        ObjectNode object = JsonResponses.object();
        ArrayNode all = object.putArray("labs");
        for (Lab lab : labs) {
            ArrayNode stages = all.addObject()
                    .put("slug", lab.slug().text())
                    .put("name", lab.name())
                    .put("area", lab.chapter().title())
                    .put("difficulty", lab.difficulty().id())
                    .put("minutes", lab.minutes())
                    .putArray("stages");
            lab.stages().forEach(stage -> stages.add(stage.title()));
        }
        return object;
    }
}
