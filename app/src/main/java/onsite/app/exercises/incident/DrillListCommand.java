package onsite.app.exercises.incident;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.web.JsonResponses;
import onsite.catalog.snapshot.LoadedContent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists the drills.")
final class DrillListCommand implements Runnable {

    private final CommandContext context;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    DrillListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        ObjectNode all = JsonResponses.object();
        ArrayNode drills = all.putArray("drills");
        LoadedContent content = context.loadContent();
        try (Store store = context.openStore()) {
            var practice = context.practice(content, store.journal(PersonId.LOCAL));
            practice.exercises()
                    .all(ExerciseRegistry.DRILL)
                    .forEach(drill -> drills.addObject()
                            .put("slug", drill.id().slug().text())
                            .put("name", drill.name())
                            .put("difficulty", drill.difficulty().id())
                            .put("minutes", drill.minutes())
                            .put("done", practice.now().isDone(drill.id())));
        }
        PrintStream out = context.out();
        if (json) {
            out.println(all);
            return;
        }
        for (JsonNode drill : drills) {
            out.println("%-22s %-35s %-6s %2d min %s"
                    .formatted(
                            drill.path("slug").asText(),
                            drill.path("name").asText(),
                            drill.path("difficulty").asText(),
                            drill.path("minutes").asInt(),
                            drill.path("done").asBoolean() ? "done" : "")
                    .stripTrailing());
        }
        out.println(
                drills.isEmpty()
                        ? "There are no drills at " + context.content() + "."
                        : "\nStart one: ./onsite drill start "
                                + drills.get(0).path("slug").asText());
    }
}
