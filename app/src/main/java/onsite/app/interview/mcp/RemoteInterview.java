package onsite.app.interview.mcp;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.mcp.RoundBriefing.Kind;
import onsite.app.platform.command.LocalServerClient;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.RecordJson;

/// Carries out an assistant's tool calls on the running server, and returns what's new as text. Thread-safe.
final class RemoteInterview {
    private static final Pattern ROUND = Pattern.compile("(?:/interview/session/|[?&]round=)([\\w-]+)");

    /// The form behind each action.
    private static final Map<Kind, Map<String, String>> ACTIONS = Map.of(
            Kind.CODING,
            Map.of("test", "/test", "extra_problem", "/extra"),
            Kind.DESIGN,
            Map.of(
                    "go",
                    "/go",
                    "estimate",
                    "/estimate",
                    "note",
                    "/note",
                    "predict",
                    "/run",
                    "next_dive",
                    "/next",
                    "settle",
                    "/settle",
                    "confirm",
                    "/confirm"));

    private final LocalServerClient server;

    /// What the assistant has been told about each round, so that it isn't told twice.
    private final Map<String, RoundBriefing> told = new ConcurrentHashMap<>();

    /// The rounds that the assistant has tried to end over unscored work.
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /// The rounds in which a tool has just opened the next question, which an app may then ask for, too.
    private final Set<String> movedOn = ConcurrentHashMap.newKeySet();

    RemoteInterview(LocalServerClient server) {
        this.server = server;
    }

    String startSingle(String kind) {
        return begin("/mocks/single", Map.of("type", kind));
    }

    String startLoop(String company, String level, String seed) {
        return begin(
                server.post("/mocks", Map.of("company", company, "level", level, "seed", seed))
                                .location() + "/rounds/1",
                Map.of());
    }

    String startAfter(String round) {
        RoundBriefing now = briefing(round);
        return now.nextRound().isEmpty()
                ? "That was the last round. " + now.screen()
                : begin(now.nextRound(), Map.of());
    }

    private String begin(String path, Map<String, String> form) {
        String round = ROUND.matcher(server.post(path, form).location())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        told.remove(round);
        return "The round's id is " + round + ".\n\n" + news(round);
    }

    String say(String round, String words, String reply) {
        RoundBriefing now = running(round);
        String form = switch (now.kind()) {
            case CODING, SCRIPTED, DESIGN -> "/ask";
            case QUESTION -> "/answer";

            case ELSEWHERE, OVER -> throw new BadInputException(now.setup());
        };
        if (words.isBlank() && reply.isBlank()) {
            throw new BadInputException("Pass the candidate's words, your reply, or both.");
        }
        movedOn.remove(round);
        server.post(
                "/interview/session/" + round + form,
                Map.of("item", String.valueOf(now.item()), "text", words, "turn", reply));
        return news(round);
    }

    String useTool(String round, String name, String input) {
        RoundBriefing now = running(round);
        String result = server.post(path(round) + "/tools", Map.of("name", name, "input", input))
                .body();
        RoundBriefing after = briefing(round);
        if (after.item() != now.item() || after.introducing() != now.introducing()) {
            movedOn.add(round);
        }
        return result + "\n\n" + news(round);
    }

    String act(String round, String action, Map<String, String> fields) {
        boolean hasMoved = movedOn.remove(round);
        if (action.equals("look") || (action.equals("next_question") && hasMoved)) {
            told.remove(round);
            return news(round);
        }
        RoundBriefing now = running(round);
        if (!action.equals("next_question")) {
            post(
                    now,
                    Optional.ofNullable(
                                    ACTIONS.getOrDefault(now.kind(), Map.of()).get(action))
                            .orElseThrow(() -> new BadInputException("This question has no action " + action + ".")),
                    fields);
        } else if (now.kind() == Kind.DESIGN) {
            post(now, "/end", Map.of());
        } else if (now.introducing()) {
            post(now, "/probe", Map.of());
        } else if (now.item() + 1 < now.items()) {
            server.post(now.forms() + "/item", Map.of("item", String.valueOf(now.item() + 1)));
        } else if (now.kind() == Kind.SCRIPTED) {
            return "The round has no other question, and any further parts of this one open in the browser. Call"
                    + " end_round only once the candidate has finished there, or wants to stop.";
        } else {
            return "That was the round's last question. Call end_round.";
        }
        return news(round);
    }

    /// @param source empty for what's in Onsite's editor
    String run(String round, String language, String source, boolean submit) {
        movedOn.remove(round);
        RoundBriefing now = running(round);
        if (now.kind() == Kind.DESIGN) {
            if (!source.isBlank()) {
                post(now, "/go", Map.of("step", "design"));
                post(now, "/draw", Map.of("text", source));
            }
            if (submit) {
                // Until the candidate agrees to the routes, every result is assumed, and sets no ceiling.
                post(now, "/go", Map.of("step", "deep-dive", "review", "yes"));
            }
            return news(round);
        }
        if (now.kind() == Kind.SCRIPTED) {
            throw new BadInputException(
                    "The candidate runs and submits this exercise in the browser. Use the action look afterward.");
        }
        if (now.kind() != Kind.CODING) {
            throw new BadInputException("This question has nothing to run.");
        }
        RoundBriefing.Code code = source.isBlank()
                ? now.draft()
                        .orElseThrow(() -> new BadInputException(
                                "Onsite's editor is empty, so pass the candidate's code as source."))
                : new RoundBriefing.Code(language, source);
        LocalServerClient.Response sent = server.postJson(
                now.forms() + (submit ? "/submit" : "/run"),
                Map.of("item", now.item(), "language", code.language(), "source", code.source()));
        String submission = "/api/v1/submissions/" + sent.field("id");
        server.get(submission + "/events"); // ends with the verdict
        // A submission has hundreds of cases, and its measured complexity would answer the interviewer's next question.
        List<String> shown =
                List.of("verdict", "tests", "failure", "diagnostics", "printed", submit ? "followUp" : "cases");
        return RecordJson.read(server.get(submission).body(), ObjectNode.class).retain(shown) + "\n\n" + news(round);
    }

    String end(String round) {
        RoundBriefing now = briefing(round);
        if (now.unscored() && warned.add(round)) {
            return "The round is still running: the candidate hasn't finished in the browser, and their latest work"
                    + " only counts if they submit it there. Call end_round again once they have, or want to stop.";
        }
        server.post("/interview/session/" + round + "/end", Map.of());
        return withOnward(round, server.get(path(round) + "/reading").body());
    }

    String submitReading(String round, String reply) {
        String step =
                server.post(path(round) + "/reading", Map.of("reply", reply)).body();
        return withOnward(round, step);
    }

    /// A request ends with the last line of its reply, so nothing may follow it.
    private String withOnward(String round, String step) {
        if (step.startsWith(BriefingRoutes.REQUEST)
                || briefing(round).nextRound().isEmpty()) {
            return step;
        }
        return step + "\n\nTo begin the loop's next round, call start_round with after = " + round + ".";
    }

    private void post(RoundBriefing now, String form, Map<String, String> fields) {
        Map<String, String> all = new HashMap<>(fields);
        all.put("item", String.valueOf(now.item()));
        server.post(now.forms() + form, all);
    }

    private static String path(String round) {
        return BriefingRoutes.PATH
                + SessionId.of(round)
                        .orElseThrow(
                                () -> new BadInputException("That isn't the id of a round. start_round returns one."))
                        .text();
    }

    /// Opens the current exercise, if it has a room of its own.
    private RoundBriefing briefing(String round) {
        RoundBriefing now = RecordJson.read(server.get(path(round)).body(), RoundBriefing.class);
        if (now.entrance().isEmpty()) {
            return now;
        }
        server.post(now.entrance(), Map.of());
        return RecordJson.read(server.get(path(round)).body(), RoundBriefing.class);
    }

    private RoundBriefing running(String round) {
        RoundBriefing now = briefing(round);
        if (now.kind() == Kind.OVER) {
            throw new BadInputException("The round is over. Call end_round to read it.");
        }
        return now;
    }

    /// The interviewer's new lines, and whatever else has changed. Parallel calls report each line once.
    private synchronized String news(String round) {
        RoundBriefing now = briefing(round);
        Optional<RoundBriefing> before =
                Optional.ofNullable(told.put(round, now)).filter(it -> it.item() == now.item());
        List<String> lines = new ArrayList<>(now.lines());
        before.ifPresent(it -> {
            it.lines().forEach(lines::remove);
            lines.removeIf(line -> line.startsWith(RoundBriefing.CANDIDATE));
        });
        // A new stage's statement may share paragraphs with the last one's, and has to arrive whole.
        List<String> known = before.filter(it -> it.stage() == now.stage())
                .map(it -> paragraphs(it.setup(), it.screen()))
                .orElse(List.of());
        String text = Stream.concat(
                        paragraphs(now.setup(), now.screen()).stream().filter(each -> !known.contains(each)),
                        lines.stream())
                .collect(Collectors.joining("\n\n"));
        return text.isEmpty() ? "Nothing else is new." : text;
    }

    private static List<String> paragraphs(String setup, String screen) {
        return Stream.of((setup + "\n\n" + screen).split("\n\n", -1))
                .filter(each -> !each.isBlank())
                .toList();
    }
}
