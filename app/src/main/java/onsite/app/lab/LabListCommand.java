package onsite.app.lab;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import onsite.app.command.Surroundings;
import onsite.app.terminal.BadInput;
import onsite.app.text.Words;
import onsite.app.web.Json;
import onsite.labs.Lab;
import onsite.labs.Labs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists the labs.")
public final class LabListCommand implements Runnable {
    private final Surroundings surroundings;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    public LabListCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public void run() {
        List<Lab> labs = LabOrder.of(Labs.read(surroundings.content()));
        if (labs.isEmpty()) {
            throw new BadInput("There are no labs at "
                    + surroundings.content()
                    + ". Run ./onsite, or set ONSITE_CONTENT to a folder that contains labs/.");
        }
        var out = surroundings.terminal().out();
        if (json) {
            out.println(json(labs));
            return;
        }
        String chapter = "";
        for (Lab lab : labs) {
            String own = LabOrder.chapter(lab.slug()).name();
            if (!own.equals(chapter)) {
                out.println(chapter.isEmpty() ? own : "\n" + own);
                chapter = own;
            }
            out.printf(
                    "  %-20s %-24s %-8s %-10s %s%n",
                    lab.slug(),
                    lab.name(),
                    lab.difficulty().id(),
                    Words.count(lab.stages().size(), "stage", "stages"),
                    Words.minutes(lab.minutes()));
        }
        out.println();
        out.println("Start one: ./onsite start lab:" + labs.getFirst().slug() + " --lang python");
    }

    private static ObjectNode json(List<Lab> labs) {
        ObjectNode object = Json.object();
        ArrayNode all = object.putArray("labs");
        for (Lab lab : labs) {
            ArrayNode stages = all.addObject()
                    .put("slug", lab.slug().text())
                    .put("name", lab.name())
                    .put("area", LabOrder.chapter(lab.slug()).name())
                    .put("difficulty", lab.difficulty().id())
                    .put("minutes", lab.minutes())
                    .putArray("stages");
            lab.stages().forEach(stage -> stages.add(stage.title()));
        }
        return object;
    }
}
