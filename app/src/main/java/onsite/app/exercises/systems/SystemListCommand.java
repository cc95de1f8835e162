package onsite.app.exercises.systems;

import com.fasterxml.jackson.databind.node.ObjectNode;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.Json;
import onsite.systems.run.SystemGuide;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists the systems.")
public final class SystemListCommand implements Runnable {
    private final CommandContext context;

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    public SystemListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        var out = context.out();
        if (json) {
            out.println(everything());
            return;
        }
        for (SystemGuide system : SystemGuide.all()) {
            out.printf("%-18s %s%n", system.slug(), system.summary());
        }
        out.println();
        out.println("Start one: ./onsite system run url-shortener --instances 3");
    }

    private static ObjectNode everything() {
        var mapper = Json.MAPPER;
        ObjectNode object = mapper.createObjectNode();
        var systems = object.putArray("systems");
        for (SystemGuide system : SystemGuide.all()) {
            systems.addObject()
                    .put("slug", system.slug())
                    .put("name", system.name())
                    .put("summary", system.summary())
                    .putPOJO("faults", system.faults())
                    .putPOJO("experiments", system.experiments())
                    .putPOJO("questions", system.questions());
        }
        return mapper.valueToTree(object);
    }
}
