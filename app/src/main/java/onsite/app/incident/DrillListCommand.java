package onsite.app.incident;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import onsite.app.command.Surroundings;
import onsite.app.practice.Exercises;
import onsite.app.store.Person;
import onsite.app.store.Store;
import onsite.app.web.Json;
import onsite.catalog.snapshot.Content;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists the drills.")
final class DrillListCommand implements Runnable {

    private final Surroundings surroundings;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    DrillListCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public void run() {
        ObjectNode all = Json.object();
        ArrayNode drills = all.putArray("drills");
        Content content = surroundings.everything();
        try (Store store = Store.open(surroundings.home().database())) {
            var practice = surroundings.practice(content, store.journal(Person.LOCAL));
            practice.exercises()
                    .all(Exercises.DRILL)
                    .forEach(drill -> drills.addObject()
                            .put("slug", drill.id().slug().text())
                            .put("name", drill.name())
                            .put("difficulty", drill.difficulty().id())
                            .put("minutes", drill.minutes())
                            .put("done", practice.now().isDone(drill.id())));
        }
        PrintStream out = surroundings.terminal().out();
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
                        ? "There are no drills at " + surroundings.content() + "."
                        : "\nStart one: ./onsite drill start "
                                + drills.get(0).path("slug").asText());
    }
}
