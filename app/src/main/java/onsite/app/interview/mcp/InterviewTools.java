package onsite.app.interview.mcp;

import io.modelcontextprotocol.json.McpJsonDefaults;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.server.McpServerFeatures.SyncPromptSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.util.ToolInputValidator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import onsite.app.platform.terminal.BadInputException;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;
import onsite.exercise.interview.Level;
import onsite.rubrics.TurnRequest;

/// The tools and the prompt of `onsite mcp`.
record InterviewTools(RemoteInterview interview, ToolCalls calls, RandomGenerator random) {
    static final String RULES = """
            You hold a practice interview with Onsite. The person you're talking to is the candidate. Show them each \
            question, and pass on every line that begins with "Interviewer" word for word. Pass each of their messages \
            to `say` exactly as they wrote it, without improving it. Never answer a question about the exercise \
            yourself, and never give hints, solutions, praise or a grade. When the interviewer has no more questions, \
            or the candidate wants to go on, use the action next_question, and after the last question, end_round.""";

    private static final List<String> KINDS =
            List.of("loop", "coding", "design", "behavioral", "project", "domain", "cross-functional");
    private static final List<String> ACTIONS = List.of(
            "next_question",
            "look",
            "approach",
            "test",
            "hint",
            "complexity",
            "go",
            "estimate",
            "note",
            "predict",
            "next_dive");
    private static final int SEEDS = 1_000_000;

    private static final Map<String, Object> ROUND = text("The id that start_round returned.");
    private static final Map<String, Object> TURN = text(
            "Your decision about this message, as a JSON object: facts, covered and probe, as start_round explains.");

    List<SyncToolSpecification> tools() {
        return List.of(
                tool(
                        "start_round",
                        "Starts a timed interview round, or a company's whole loop. Returns the round's id, its first question, and your rules.",
                        Map.of(
                                "kind",
                                        choice(
                                                "A loop, or one round for the company and level that the candidate has set in Onsite.",
                                                KINDS),
                                "company", text("For a loop, such as amazon, google, meta or stripe."),
                                "level",
                                        choice(
                                                "For a loop; senior if you leave it out.",
                                                KebabCaseEnum.ids(Level.class)),
                                "seed", integer("For a loop. The same seed gives the same questions."),
                                "after", text("The id of a loop's finished round, to start the next one.")),
                        List.of(),
                        this::start),
                tool(
                        "say",
                        "Records the candidate's message, and returns what the interviewer says.",
                        Map.of("round", ROUND, "words", text("The candidate's message, unchanged."), "turn", TURN),
                        List.of("round", "words"),
                        it -> interview.say(it.text("round"), it.text("words"), it.text("turn"))),
                tool(
                        "act",
                        "Takes one of the actions that the current question lists. next_question goes on, and look repeats the question and the conversation.",
                        Map.of(
                                "round",
                                ROUND,
                                "action",
                                choice("What the candidate does.", ACTIONS),
                                "fields",
                                text("The action's fields as a JSON object, in the candidate's words."),
                                "turn",
                                TURN),
                        List.of("round", "action"),
                        it -> interview.act(it.text("round"), it.text("action"), it.fields())),
                tool(
                        "run",
                        "Runs the candidate's code on their own tests, or checks their drawing. With submit, it judges the code, or simulates the drawing and goes on to the deep dives.",
                        Map.of(
                                "round", ROUND,
                                "source",
                                        text("The code or the drawing. Leave it out to use what's in Onsite's editor."),
                                "language",
                                        choice(
                                                "The code's language.",
                                                Language.PROGRAMMING.stream()
                                                        .map(Language::id)
                                                        .toList()),
                                "submit",
                                        Map.of(
                                                "type",
                                                "boolean",
                                                "description",
                                                "Only when the candidate says so; a failure costs points.")),
                        List.of("round"),
                        it -> interview.run(
                                it.text("round"),
                                it.text("language"),
                                it.text("source"),
                                it.text("submit").equals("true"))),
                tool(
                        "end_round",
                        "Ends the whole round, and returns a request for you to read its answers. For a finished round, it returns the next step or the debrief.",
                        Map.of("round", ROUND),
                        List.of("round"),
                        it -> interview.end(it.text("round"))),
                tool(
                        "submit_reading",
                        "Takes your reply to the request from end_round. Returns what to correct, follow-up questions, or where the debrief is.",
                        Map.of("round", ROUND, "reply", text("The JSON object that the request asks for.")),
                        List.of("round", "reply"),
                        it -> interview.submitReading(it.text("round"), it.text("reply"))),
                tool(
                        "answer_follow_ups",
                        "Records the candidate's replies to the follow-up questions after a round.",
                        Map.of(
                                "round",
                                ROUND,
                                "replies",
                                Map.of(
                                        "type",
                                        "array",
                                        "items",
                                        Map.of("type", "string"),
                                        "description",
                                        "One for each question, in order and unchanged; empty if they pass.")),
                        List.of("round", "replies"),
                        it -> interview.answerFollowUps(it.text("round"), it.texts("replies"))),
                resultTool());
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
        return RULES + "\n\nWith each message, pass this decision as `turn`:\n\n" + TurnRequest.rules() + "\n\n"
                + round;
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
                        "Returns an earlier call's result in short pages. Use it if Onsite was still working, or if a result was cut or moved to a file.")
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

    private static Map<String, Object> choice(String description, List<String> values) {
        return Map.of("type", "string", "description", description, "enum", values);
    }
}
