package onsite.app.exercises.incident;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.LocalServerClient;
import onsite.app.platform.command.RunningServerInfo;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.web.JsonResponses;
import onsite.catalog.text.ErrorText;
import onsite.incident.drill.UserJourney;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The subcommands of `onsite drill`.
public final class DrillCommands {

    private DrillCommands() {}

    public static List<Runnable> all(CommandContext context) {
        return List.of(
                new DrillListCommand(context),
                new Start(context),
                new Status(context),
                new Changes(context),
                new Act(context),
                new Pin(context),
                new Tell(context),
                new Stop(context));
    }

    /// A subcommand that calls the server, and prints the response as JSON or text.
    abstract static class Remote implements Runnable {

        private final CommandContext context;
        private final String path;

        @Option(names = "--json", description = "print one JSON object")
        private boolean json;

        Remote(CommandContext context, String path) {
            this.context = context;
            this.path = path;
        }

        abstract Optional<JsonNode> request();

        /// @param page the drill's URL for a browser
        List<String> lines(JsonNode answer, String page) {
            return List.of(answer.path("result").asText());
        }

        @Override
        public final void run() {
            Optional<JsonNode> request = request();
            RunningServerInfo server = RunningServerInfo.find(context.home(), context.environment())
                    .orElseThrow(() -> new BadInputException(
                            "Drills run in Onsite's server. Start ./onsite in another terminal, and try again."));
            var client = new LocalServerClient(context.home(), () -> server);
            LocalServerClient.Response response = request.map(body -> client.postJson(DrillApi.PATH + path, body))
                    .orElseGet(() -> client.get(DrillApi.PATH + path));
            JsonNode answer = RecordJson.read(response.body(), JsonNode.class);
            List<String> lines = json
                    ? List.of(answer.toString())
                    : lines(answer, client.url(answer.path("address").asText()));
            // Strips control characters: the text comes from a drill's author, who mustn't control the terminal.
            lines.forEach(line -> context.out().println(line.replaceAll("[\\p{Cc}&&[^\\n]]", "")));
        }
    }

    @Command(name = "start", description = "Starts the shop, and puts you on call.")
    static final class Start extends Remote {

        @Parameters(paramLabel = "NAME", description = "such as checkout-fails")
        private String drill = "";

        @Option(names = "--talk", hidden = true)
        private boolean talk;

        @Option(names = "--seed", paramLabel = "N", description = "draw the same changes as an earlier shift")
        private @Nullable Integer seed;

        Start(CommandContext context) {
            super(context, "");
        }

        @Override
        Optional<JsonNode> request() {
            if (talk) {
                throw new BadInputException(
                        "A drill always runs a real shop: leave out --talk, or " + DrillApi.FOR_AN_INTERVIEWER);
            }
            return Optional.of(JsonResponses.object().put("drill", drill).put("seed", seed));
        }

        @Override
        List<String> lines(JsonNode answer, String page) {
            return List.of(
                    answer.path("handover").asText(),
                    "",
                    "Logs:    " + answer.path("logs").asText(),
                    "Console: " + page,
                    "Changes: ./onsite drill changes",
                    "Watch for the pager: ./onsite drill status");
        }
    }

    @Command(name = "status", description = "Shows what customers notice, and what you've done.")
    static final class Status extends Remote {

        Status(CommandContext context) {
            super(context, "");
        }

        @Override
        Optional<JsonNode> request() {
            return Optional.empty();
        }

        @Override
        List<String> lines(JsonNode answer, String page) {
            List<String> lines = new ArrayList<>();
            lines.add("It's "
                    + answer.path("now").asText()
                    + ". "
                    + answer.path("customers").asText());
            lines.add(
                    answer.hasNonNull("page")
                            ? "The pager first rang at %s. Its latest message: %s"
                                    .formatted(
                                            answer.path("page").asText(),
                                            answer.path("pager").asText())
                            : "The pager hasn't rung.");
            answer.path("failing")
                    .properties()
                    .forEach(each -> lines.add("Failing or slow right now: "
                            + Math.round(100 * each.getValue().asDouble())
                            + "% of "
                            + UserJourney.of(each.getKey())
                                    .map(UserJourney::plural)
                                    .orElse(each.getKey())));
            answer.path("did")
                    .forEach(did -> lines.add(
                            did.path("at").asText() + "  " + did.path("action").asText()));
            answer.path("pins").forEach(pin -> lines.add("Pinned: " + pin.asText()));
            return lines;
        }
    }

    @Command(name = "changes", description = "Lists the recent changes, or shows their diffs.")
    static final class Changes extends Remote {

        @Parameters(
                paramLabel = "WORD",
                arity = "0..*",
                description = "show the diffs of the changes with these words, such as: orders 42")
        private List<String> words = List.of();

        Changes(CommandContext context) {
            super(context, "/changes");
        }

        @Override
        Optional<JsonNode> request() {
            return Optional.empty();
        }

        @Override
        List<String> lines(JsonNode answer, String page) {
            String wanted = String.join(" ", words).toLowerCase(Locale.ROOT);
            List<String> lines = new ArrayList<>();
            for (JsonNode change : answer.path("changes")) {
                String id = change.path("id").asText();
                String what = change.path("what").asText();
                String title = id.equals(what) ? what : id + ": " + what;
                if (title.toLowerCase(Locale.ROOT).contains(wanted)) {
                    lines.add("%-19s  %-6s %s"
                            .formatted(
                                    change.path("when").asText(),
                                    change.path("by").asText(),
                                    title));
                    Stream.of("file", "diff", "sql")
                            .map(field -> change.path(field).asText())
                            .filter(text -> !text.isEmpty() && !words.isEmpty())
                            .forEach(text -> lines.add(text + (text.contains("\n") ? "\n" : "")));
                }
            }
            if (words.isEmpty()) {
                lines.add("\nTo see diffs, name a change or a service: ./onsite drill changes orders");
            } else if (lines.isEmpty()) {
                throw new BadInputException("No change matches " + ErrorText.quoted(wanted) + ".");
            }
            return lines;
        }
    }

    @Command(name = "do", description = "Runs an action on the shop, such as: roll back orders")
    static final class Act extends Remote {

        @Parameters(paramLabel = "WORD", arity = "1..*", description = "the action; docs/incidents.md lists them")
        private List<String> words = List.of();

        Act(CommandContext context) {
            super(context, "/do");
        }

        @Override
        Optional<JsonNode> request() {
            return Optional.of(JsonResponses.object().put("action", String.join(" ", words)));
        }
    }

    @Command(name = "pin", description = "Pins evidence for the cause.")
    static final class Pin extends Remote {

        @Parameters(
                paramLabel = "TEXT",
                description = "part of a log message, a change, a metric or a query you ran; or a trace ID")
        private String text = "";

        Pin(CommandContext context) {
            super(context, "/pin");
        }

        @Override
        Optional<JsonNode> request() {
            return Optional.of(JsonResponses.object().put("text", text));
        }
    }

    @Command(name = "tell", description = "Sends customers an update.")
    static final class Tell extends Remote {

        @Parameters(paramLabel = "TEXT", description = "what you tell them")
        private String text = "";

        @Option(names = "--next", paramLabel = "TIME", description = "when they'll hear more, such as 10m")
        private String next = "";

        @Option(
                names = "--about",
                paramLabel = "WHAT",
                split = ",",
                description = "what's affected: browse, buy, confirmation, statement or nothing")
        private List<String> about = new ArrayList<>();

        Tell(CommandContext context) {
            super(context, "/tell");
        }

        @Override
        Optional<JsonNode> request() {
            ObjectNode body = JsonResponses.object().put("text", text).put("next", next);
            about.forEach(body.putArray("about")::add);
            return Optional.of(body);
        }
    }

    @Command(name = "stop", description = "Ends the drill. Name the cause to get the debrief.")
    static final class Stop extends Remote {

        @Option(names = "--where", paramLabel = "PLACE", description = "where the fault was, or unknown")
        private @Nullable String where;

        @Option(names = "--what", paramLabel = "FAULT", description = "what it was")
        private @Nullable String what;

        @Option(names = "--since", paramLabel = "CHANGE", description = "the change or event that is most to blame")
        private @Nullable String since;

        Stop(CommandContext context) {
            super(context, "/stop");
        }

        @Override
        Optional<JsonNode> request() {
            return Optional.of(
                    JsonResponses.object().put("where", where).put("what", what).put("since", since));
        }

        @Override
        List<String> lines(JsonNode answer, String page) {
            List<String> lines = new ArrayList<>();
            if (answer.has("choices")) {
                lines.add("The shop has stopped. To get the debrief, name the cause:");
                lines.add("./onsite drill stop --where PLACE --what FAULT --since CHANGE");
                for (Map.Entry<String, JsonNode> question :
                        answer.path("choices").properties()) {
                    lines.add("\n--" + question.getKey());
                    question.getValue()
                            .properties()
                            .forEach(choice -> lines.add("  %-22s %s"
                                    .formatted(
                                            choice.getKey(), choice.getValue().asText())));
                }
                lines.add("\nOr in the browser: " + page);
                return lines;
            }
            lines.addAll(List.of(
                    answer.path("headline").asText() + ".",
                    answer.path("customers").asText(),
                    ""));
            answer.path("steps")
                    .forEach(step -> lines.add((step.path("at").asText()
                                    + "  "
                                    + step.path("what").asText()
                                    + "\n          "
                                    + step.path("note").asText())
                            .strip()));
            lines.add("\n"
                    + (answer.path("cause").asText("")
                                    + "\n"
                                    + answer.path("reason").asText())
                            .strip());
            lines.add("The whole debrief: " + page);
            return lines;
        }
    }
}
