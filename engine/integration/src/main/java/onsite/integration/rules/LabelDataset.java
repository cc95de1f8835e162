package onsite.integration.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Message;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.ScenarioFault;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// Label a dataset: the Larkspur API, whose model answers whole, in a stream, or in a batch.
final class LabelDataset implements Rules {
    private static final int BUCKET = 200;
    private static final Response INVALID = Response.error(400, "bad_request", "Check input and max_tokens.");
    private static final ScenarioItem<Ticket> UNKNOWN = new ScenarioItem<>(99, new Ticket("", "other"), List.of());
    private static final List<Ticket> USUAL = List.of(
            new Ticket("Please give me my money back.", "billing/refund"),
            new Ticket("It has said \"on its way\" for weeks.", "shipping/late"),
            new Ticket("You paid it back to a card that I closed.", "billing/refund/wrong-card"),
            new Ticket("I can't sign in to see it.  Merci, Zoë ", "account/login"),
            new Ticket("The box arrived crushed.", "shipping/damaged/outer-packaging"));

    private final ScenarioLog<Ticket> log;
    private final Map<ScenarioItem<Ticket>, Exchange> latest = new HashMap<>();
    private final Map<ScenarioItem<Ticket>, Exchange> answered = new HashMap<>();
    private final Map<String, Batch> batches = new HashMap<>();
    private final Map<String, Exchange> polls = new HashMap<>();
    private Instant bucketFullAt = Instant.EPOCH;

    /// In the order of the parts that bring them.
    enum Fault implements ScenarioFault {
        REFUSED,
        ERROR,
        STOPS_EARLY,
        BROKEN_OFF,
        LONG_TEXT,
        FAILS_IN_BATCH,
        LEFT_OUT
    }

    record Ticket(String text, String label) {}

    private record Answer(String text, String stopReason) {}

    private record Batch(Instant endsAt, List<JsonNode> results) {
        Response at(Instant now) {
            return now.isBefore(endsAt)
                    ? Response.of(200, "status", "running")
                    : Response.of(200, "status", "ended", "results", results);
        }
    }

    LabelDataset(ScenarioLog<Ticket> log) {
        this.log = log;
    }

    static List<ScenarioItem<Ticket>> items(int part, int seed, Random random) {
        List<Fault> lastOfPart = List.of(Fault.ERROR, Fault.BROKEN_OFF, Fault.LONG_TEXT, Fault.LEFT_OUT);
        List<Fault> all = List.copyOf(EnumSet.range(Fault.REFUSED, lastOfPart.get(part - 1)));
        boolean even = seed % 2 == 0;
        var faults = new ArrayList<>(ScenarioFault.spread(all, all.subList(0, Math.min(4, all.size())), 1, random));
        // Long requests in a row defeat a fixed pause, and a program that doesn't count a failed one.
        Fault failure = even ? Fault.ERROR : Fault.BROKEN_OFF;
        faults.add(part < 3 ? List.of() : List.of(Fault.LONG_TEXT, failure));
        faults.add(part == 3 && !even ? List.of(Fault.LONG_TEXT, Fault.STOPS_EARLY) : List.of());
        faults.add(worstCase(part, even));
        if (part == 4 && even) {
            // More tickets have to be sent again than fit into one batch.
            faults.addAll(Collections.nCopies(10, List.of(Fault.FAILS_IN_BATCH)));
        } else {
            faults.addAll(Collections.nCopies(5, List.of()));
        }
        return ScenarioItem.numbered(1, faults, n -> USUAL.get((n - 1 + seed) % USUAL.size()));
    }

    /// The most failures that one ticket can have.
    private static List<ScenarioFault> worstCase(int part, boolean evenSeed) {
        return switch (part) {
            case 1 -> Collections.nCopies(4, Fault.ERROR);
            case 2 -> Collections.nCopies(4, evenSeed ? Fault.STOPS_EARLY : Fault.BROKEN_OFF);
            case 4 -> List.of(Fault.LEFT_OUT, Fault.LEFT_OUT, Fault.FAILS_IN_BATCH, Fault.FAILS_IN_BATCH);
            default -> List.of(Fault.ERROR, Fault.STOPS_EARLY, Fault.STOPS_EARLY, Fault.BROKEN_OFF);
        };
    }

    private static String text(ScenarioItem<Ticket> item) {
        String pleas = " Please help.".repeat(item.has(Fault.LONG_TEXT) ? 75 : 0);
        return "Order " + (1000 + item.number()) + ": " + item.data().text + pleas;
    }

    private static int tokensMax(JsonNode request) {
        return request.path("max_tokens").asInt(4);
    }

    private static boolean isValid(JsonNode request) {
        return request.path("input").isTextual() && tokensMax(request) >= 1 && tokensMax(request) <= 32;
    }

    @Override
    public Response answer(Exchange exchange) {
        JsonNode body = exchange.request().json();
        String route = exchange.request().route();
        if (route.equals("POST /v1/responses")) {
            return isValid(body) ? limit(exchange, body) : INVALID;
        } else if (route.equals("POST /v1/batches")) {
            return submit(exchange, body.path("requests").valueStream().toList());
        }
        Batch batch = batches.get(route);
        if (batch == null) {
            return Response.NOT_FOUND;
        }
        Exchange before = polls.put(route, exchange);
        if (before != null
                && log.now().isBefore(batch.endsAt)
                && log.now().isBefore(before.at().plusMillis(990))) {
            log.fail("too-early", "You asked about a batch again without pausing for a second.", before, exchange);
        }
        return batch.at(log.now());
    }

    /// Each token takes 250 ms to come back. A tenth of a second of slack forgives rounding.
    private Response limit(Exchange exchange, JsonNode request) {
        int words = request.path("input").asText().strip().split("\\s+", -1).length;
        int cost = log.part() < 3 ? 0 : words + tokensMax(request);
        Instant from = Collections.max(List.of(bucketFullAt, log.now()));
        long refillMillis = Duration.between(log.now(), from).toMillis();
        long left = BUCKET - Math.ceilDiv(refillMillis, 250);
        if (refillMillis + cost * 250L > BUCKET * 250L + 100) {
            String message = "Your request counts as %s tokens, but only %s were left.".formatted(cost, left);
            log.fail("over-limit", message, exchange);
            return Response.error(429, "over_limit", message);
        }
        bucketFullAt = from.plusMillis(cost * 250L);
        String rest = Long.toString(Math.max(0, left - cost));
        if (cost > 0) {
            exchange.note("took %s tokens, %s left".formatted(cost, rest));
        }
        return respond(exchange, request).withHeader("Tokens-Left", rest);
    }

    private Response respond(Exchange exchange, JsonNode request) {
        ScenarioItem<Ticket> item = ticket(exchange, request);
        boolean streamed = request.path("stream").asBoolean();
        exchange.showRequest("t_" + item.number() + " max_tokens=" + tokensMax(request) + (streamed ? " stream" : ""));
        if (latest.put(item, exchange) == null && log.part() == 4 && !item.equals(UNKNOWN)) {
            log.fail("not-batched", item, "You asked about a ticket without trying a batch first.", exchange);
        } else if (log.part() > 1 && !streamed) {
            log.fail("not-streamed", item, "You asked for an answer without a stream.", exchange);
        }
        if (log.strikes(item, Fault.ERROR)) {
            return Response.SERVER_ERROR;
        } else if (streamed) {
            return stream(exchange, item, request);
        }
        Answer answer = generate(exchange, item, request);
        return Response.of(200, "text", answer.text, "stop_reason", answer.stopReason);
    }

    private Response stream(Exchange exchange, ScenarioItem<Ticket> item, JsonNode request) {
        String beginning = item.data().label.substring(0, 4);
        exchange.showResponse(beginning + ", and no done event");
        if (log.strikes(item, Fault.STOPS_EARLY)) {
            return events(beginning, "").streamed();
        } else if (log.strikes(item, Fault.BROKEN_OFF)) {
            return events(beginning, "data: {\"type\":\"done\",\"stop_re").brokenOff();
        }
        Answer answer = generate(exchange, item, request);
        exchange.showResponse(answer.text + " stop_reason=" + answer.stopReason);
        return events(answer.text, event("type", "done", "stop_reason", answer.stopReason))
                .streamed();
    }

    private static Response events(String text, String ending) {
        var body = new StringBuilder(": keep-alive\n\nretry: 1000\n\n: no data: yet\n\n");
        for (int from = 0; from < text.length(); from += 4) {
            body.append(event("type", "delta", "text", text.substring(from, Math.min(text.length(), from + 4))));
        }
        return Response.withText(200, "text/event-stream", body + ending);
    }

    private static String event(Object... fields) {
        return "data: " + Message.object(fields) + "\n\n";
    }

    /// Finds the ticket that a request is about, which mustn't have its answer yet.
    private ScenarioItem<Ticket> ticket(Exchange exchange, JsonNode request) {
        String input = request.path("input").asText();
        ScenarioItem<Ticket> item = log.items().stream()
                .filter(each -> input.equals(text(each)))
                .findFirst()
                .orElse(UNKNOWN);
        Exchange before = answered.get(item);
        if (before != null && !item.equals(UNKNOWN)) {
            String message = "You paid for t_" + item.number() + " again, after its answer was complete.";
            log.fail("paid-twice", item, message, before, exchange);
        }
        return item;
    }

    private Answer generate(Exchange exchange, ScenarioItem<Ticket> item, JsonNode request) {
        String label = item.data().label;
        if (!item.has(Fault.REFUSED) && label.length() > 4 * tokensMax(request)) {
            return new Answer(label.substring(0, 4 * tokensMax(request)), "max_tokens");
        }
        answered.put(item, exchange);
        return item.has(Fault.REFUSED) ? new Answer("Sorry, no.", "refusal") : new Answer(label, "end");
    }

    private Response submit(Exchange exchange, List<JsonNode> requests) {
        if (requests.isEmpty() || requests.size() > 10 || !requests.stream().allMatch(LabelDataset::isValid)) {
            return Response.error(400, "bad_request", "Send 1 to 10 requests, each with a valid input and max_tokens.");
        }
        var results = new ArrayList<JsonNode>();
        for (JsonNode request : requests) {
            ScenarioItem<Ticket> item = ticket(exchange, request);
            latest.put(item, exchange);
            JsonNode id = request.get("custom_id");
            if (log.strikes(item, Fault.LEFT_OUT)) {
                exchange.note("t_" + item.number() + " is left out");
            } else if (log.strikes(item, Fault.FAILS_IN_BATCH)) {
                exchange.note("t_" + item.number() + " fails");
                results.addFirst(Message.object("custom_id", id, "error", "overloaded"));
            } else {
                results.addFirst(Message.object("custom_id", id, "answer", generate(exchange, item, request)));
            }
        }
        String id = "b_" + (batches.size() + 1);
        // Only one batch is slow, so that asking every second stays within the limit on requests.
        Instant endsAt = log.now().plusSeconds(batches.isEmpty() ? 300 : 5);
        batches.put("GET /v1/batches/" + id, new Batch(endsAt, results));
        exchange.showRequest(
                exchange.request().json().findValuesAsText("custom_id").toString());
        return Response.of(201, "id", id, "status", "running");
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        var file = new StringBuilder();
        for (ScenarioItem<Ticket> item : log.items()) {
            file.append(Message.object("id", "t_" + item.number(), "text", text(item)) + "\n");
        }
        program.folder().write("tickets.jsonl", file.toString().getBytes(UTF_8));
        List<String> printed = program.run(log.part() < 4 ? "label" : "batch");
        for (ScenarioItem<Ticket> item : log.items()) {
            if (!answered.containsKey(item)) {
                String missed = latest.containsKey(item) ? "got a complete answer for" : "sent the exact text of";
                log.fail("unanswered", item, "You never " + missed + " t_" + item.number() + ".", latest.get(item));
            }
        }
        new PrintedLines<>(log, "t_", latest)
                .check(printed, item -> Optional.of(item.has(Fault.REFUSED) ? "refused" : item.data().label), _ -> "");
        if (log.part() == 3 && log.elapsed().toSeconds() > 600) {
            log.fail("too-slow", "Your program took more than 10 minutes.");
        }
    }
}
