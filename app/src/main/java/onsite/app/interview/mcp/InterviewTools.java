package onsite.app.interview.mcp;

import io.modelcontextprotocol.json.McpJsonDefaults;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.server.McpServerFeatures.SyncPromptSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.util.ToolInputValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import onsite.app.platform.command.LocalServerClient;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.roundkinds.RoundKinds;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;
import onsite.exercise.interview.Level;

/// The tools and the prompt of `onsite mcp`.
record InterviewTools(
        RoundKinds roundKinds,
        RemoteInterview interview,
        RemoteTutor tutor,
        LocalServerClient server,
        ToolCalls calls,
        RandomGenerator random) {
    static final String RULES = """
        You hold a practice interview with Onsite. The person you're talking to is the candidate, and each question \
        comes with your brief. Show them the task, and pass on every line that begins with "Interviewer" word for \
        word. Pass each of their messages to `say` exactly as they wrote it, with your reply, so that the transcript \
        is whole. If you need a tool first, pass only their words, call `use_tool`, and then pass only your reply. \
        Never show your notes, a tool's result, a solution or a grade of your own. When the candidate wants to go \
        on, use the action next_question, and after the last question, end_round. It returns a request for the \
        debrief: pass your reply to submit_reading, and show the candidate only what that returns. For help with an \
        exercise outside a round, use `tutor`.\
        """;

    private static final List<String> ACTIONS = List.of(
            "next_question",
            "look",
            "test",
            "go",
            "estimate",
            "note",
            "predict",
            "next_dive",
            "settle",
            "confirm",
            "extra_problem");
    private static final int SEEDS = 1_000_000;

    private static final Map<String, Object> ROUND = text("The id that start_round returned.");

    List<SyncToolSpecification> tools() {
        return List.of(
                startTool(),
                sayTool(),
                useTool(),
                actTool(),
                runTool(),
                endTool(),
                readingTool(),
                resultTool(),
                tutorTool(),
                pasteTool());
    }

    private SyncToolSpecification startTool() {
        List<String> kinds = new ArrayList<>(List.of("loop"));
        kinds.addAll(roundKinds.idsOverMcp());
        Map<String, Object> properties = Map.ofEntries(
                Map.entry(
                        "kind",
                        choice(
                                "A loop, or one round for the company and level that the candidate has set in Onsite.",
                                kinds)),
                Map.entry("company", text("For a loop, such as amazon, google, meta or stripe.")),
                Map.entry("level", choice("For a loop; senior if you leave it out.", KebabCaseEnum.ids(Level.class))),
                Map.entry("seed", integer("For a loop. The same seed gives the same questions.")),
                Map.entry("after", text("The id of a loop's finished round, to start the next one.")));
        return tool(
                "start_round",
                "Starts a timed interview round, or a company's whole loop. Returns the round's id, its "
                        + "first question, and your rules.",
                properties,
                List.of(),
                this::start);
    }

    private SyncToolSpecification sayTool() {
        Map<String, Object> properties = Map.ofEntries(
                Map.entry("round", ROUND),
                Map.entry("words", text("The candidate's message, unchanged.")),
                Map.entry("reply", text("What you say next as the interviewer. Leave it out to keep quiet.")));
        return tool(
                "say",
                "Records the candidate's message, your reply, or both. Returns what's new in the round.",
                properties,
                List.of("round"),
                it -> interview.say(it.text("round"), it.text("words"), it.text("reply")));
    }

    private SyncToolSpecification useTool() {
        Map<String, Object> properties = Map.ofEntries(
                Map.entry("round", ROUND),
                Map.entry("name", text("One of the tools that the current question lists.")),
                Map.entry("input", text("Leave it out unless the tool's description asks for one.")));
        return tool(
                "use_tool",
                "Runs one of the interviewer's tools, such as the judge, a prepared hint or the simulator.",
                properties,
                List.of("round", "name"),
                it -> interview.useTool(it.text("round"), it.text("name"), it.text("input")));
    }

    private SyncToolSpecification actTool() {
        Map<String, Object> properties = Map.ofEntries(
                Map.entry("round", ROUND),
                Map.entry("action", choice("What the candidate does.", ACTIONS)),
                Map.entry("fields", text("The action's fields as a JSON object, in the candidate's words.")));
        return tool(
                "act",
                "Takes one of the actions that the current question lists. next_question goes on, and "
                        + "look repeats the question and the conversation.",
                properties,
                List.of("round", "action"),
                it -> interview.act(it.text("round"), it.text("action"), it.fields()));
    }

    private SyncToolSpecification runTool() {
        List<String> languages = Language.PROGRAMMING.stream().map(Language::id).toList();
        Map<String, Object> properties = Map.ofEntries(
                Map.entry("round", ROUND),
                Map.entry("source", text("The code or the drawing. Leave it out to use what's in Onsite's editor.")),
                Map.entry("language", choice("The code's language.", languages)),
                Map.entry("submit", flag("Only when the candidate says so; a failure counts against them.")));
        return tool(
                "run",
                "Runs the candidate's code on their own tests, or checks their drawing. With submit, it "
                        + "judges the code, or simulates the drawing and goes on to the deep dives.",
                properties,
                List.of("round"),
                it -> interview.run(
                        it.text("round"),
                        it.text("language"),
                        it.text("source"),
                        it.text("submit").equals("true")));
    }

    private SyncToolSpecification endTool() {
        Map<String, Object> properties = Map.of("round", ROUND);
        return tool(
                "end_round",
                "Ends the whole round, and returns a request for you to grade it and write its debrief. If it has a debrief already, or nothing to read, it returns the result.",
                properties,
                List.of("round"),
                it -> interview.end(it.text("round")));
    }

    private SyncToolSpecification readingTool() {
        Map<String, Object> properties = Map.ofEntries(
                Map.entry("round", ROUND),
                Map.entry("reply", text("Your whole reply as Markdown, from its first line to its last.")));
        return tool(
                "submit_reading",
                "Takes your reply to the request from end_round. Returns the debrief as Onsite stored it.",
                properties,
                List.of("round", "reply"),
                it -> interview.submitReading(it.text("round"), it.text("reply")));
    }

    private SyncToolSpecification tutorTool() {
        Map<String, Object> properties = Map.ofEntries(
                Map.entry(
                        "exercise",
                        text("Its address in Onsite, or its id, such as two-sum, lab:like-counter or lesson:hashing.")),
                Map.entry("words", text("The candidate's question, unchanged.")),
                Map.entry("turn", text("Your reply as a JSON object. Leave it out in the first call.")));
        return tool(
                "tutor",
                "Helps with an exercise or a lesson outside a round. Without turn, it returns the candidate's "
                        + "code, the judge's evidence and your instructions. With turn, it checks your reply.",
                properties,
                List.of("exercise", "words"),
                it -> tutor.ask(it.text("exercise"), it.text("words"), it.text("turn")));
    }

    private SyncToolSpecification pasteTool() {
        Map<String, Object> properties = Map.ofEntries(
                Map.entry("question", text("In the first call: the candidate's question, unchanged.")),
                Map.entry("id", text("In later calls: the id that the first one returned.")),
                Map.entry("reply", text("Your answer to Onsite's request.")),
                Map.entry(
                        "answer",
                        choice("What the candidate says.", List.of("confirm", "first", "second", "unsure", "retry"))),
                Map.entry("correction", text("What the candidate wants changed, in their words.")));
        return tool(
                "paste_question",
                "Turns a coding question that the candidate brings into an exercise with tests. Each call returns the"
                        + " next step.",
                properties,
                List.of(),
                it -> server.post(
                                PastedProblems.FOR_APPS,
                                properties.keySet().stream().collect(Collectors.toMap(name -> name, it::text)))
                        .body());
    }

    private String start(ToolArguments given) {
        if (!given.text("after").isBlank()) {
            return interview.startAfter(given.text("after"));
        }
        String kind = given.text("kind", given.text("company").isBlank() ? "coding" : "loop");
        String round = kind.equals("loop")
                ? interview.startLoop(
                        given.text("company").strip().toLowerCase(Locale.ROOT),
                        given.text("level", Level.SENIOR.id()),
                        given.text("seed", String.valueOf(random.nextInt(SEEDS))))
                : interview.startSingle(kind);
        return RULES + "\n\n" + round;
    }

    SyncPromptSpecification prompt() {
        var what = new McpSchema.PromptArgument(
                "what", "Round or loop", "Such as: a behavioral round, or an Amazon loop for a senior", false);
        return new SyncPromptSpecification(
                McpSchema.Prompt.builder("interview")
                        .description("Starts a practice interview.")
                        .arguments(List.of(what))
                        .build(),
                (_, request) -> {
                    String wish = ToolArguments.of(request.arguments()).text("what", "a coding round");
                    var text = McpSchema.TextContent.builder(
                                    "Interview me with Onsite: " + wish + ". Begin with start_round.")
                            .build();
                    return McpSchema.GetPromptResult.builder(
                                    List.of(new McpSchema.PromptMessage(McpSchema.Role.USER, text)))
                            .build();
                });
    }

    private SyncToolSpecification resultTool() {
        Map<String, Object> properties = Map.of(
                "call", integer("The number that Onsite gave you; the latest call if you leave it out."),
                "page", integer("The first if you leave it out."));
        McpSchema.Tool tool = McpSchema.Tool.builder("get_result", schema(properties, List.of()))
                .description(
                        "Returns an earlier call's result in short pages. Use it if Onsite was still working, or if a"
                                + " result was cut or moved to a file.")
                .annotations(harmless().readOnlyHint(true).build())
                .build();
        return handled(tool, it -> calls.page(it.number("call", calls.latest()), it.number("page", 1)));
    }

    private SyncToolSpecification tool(
            String name,
            String description,
            Map<String, Object> properties,
            List<String> required,
            Function<ToolArguments, String> action) {
        McpSchema.Tool tool = McpSchema.Tool.builder(name, schema(properties, required))
                .description(description)
                .annotations(harmless().readOnlyHint(false).build())
                .build();
        return handled(tool, it -> calls.run(() -> action.apply(it)));
    }

    /// Without these hints, apps assume that a tool may delete data and reach the internet.
    private static McpSchema.ToolAnnotations.Builder harmless() {
        return McpSchema.ToolAnnotations.builder().destructiveHint(false).openWorldHint(false);
    }

    private static SyncToolSpecification handled(McpSchema.Tool tool, Function<ToolArguments, List<String>> action) {
        JsonSchemaValidator validator = McpJsonDefaults.getSchemaValidator();
        return new SyncToolSpecification(tool, (_, call) -> {
            ToolArguments arguments = ToolArguments.of(call.arguments());
            CallToolResult refusal = ToolInputValidator.validate(tool, arguments.values(), true, validator);
            if (refusal != null) {
                return refusal;
            }
            try {
                return CallToolResult.builder()
                        .textContent(action.apply(arguments))
                        .build();
            } catch (BadInputException e) {
                return CallToolResult.builder()
                        .addTextContent(String.valueOf(e.getMessage()))
                        .isError(true)
                        .build();
            }
        });
    }

    private static Map<String, Object> schema(Map<String, Object> properties, List<String> required) {
        return Map.of("type", "object", "properties", new TreeMap<>(properties), "required", required);
    }

    private static Map<String, Object> integer(String description) {
        return Map.of("type", "integer", "description", description);
    }

    private static Map<String, Object> text(String description) {
        return Map.of("type", "string", "description", description);
    }

    private static Map<String, Object> flag(String description) {
        return Map.of("type", "boolean", "description", description);
    }

    private static Map<String, Object> choice(String description, List<String> values) {
        return Map.of("type", "string", "description", description, "enum", values);
    }
}
