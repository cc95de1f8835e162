package onsite.app.interview.conversation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.RoundSample;
import onsite.app.Server;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.roundformats.Room;
import onsite.app.platform.roundformats.RoundFormat;
import onsite.app.platform.rounds.KeptMeasurement;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.RecordJson;
import onsite.debrief.Measured;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.jsoup.Jsoup;

/// Plays the steps of one conversation of `conversations.txt`, and says what each one stored, without any words.
abstract class ConversationPlayer {
    private static final ObjectMapper JSON = new ObjectMapper();

    final ApiClient api;
    final Journal journal;
    final StoppedClock clock;
    private int described;

    /// Only moves between steps, so that no reply depends on the machine's speed.
    static final class StoppedClock extends Clock {
        private volatile Instant now = Instant.parse("2026-11-02T09:00:00Z");

        void pass(Duration time) {
            now = now.plus(time);
        }

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    }

    private ConversationPlayer(Server server, StoppedClock clock) {
        this.api = new ApiClient(server);
        this.journal = server.store().journal();
        this.clock = clock;
    }

    /// @param heading a format with a script, or a type of round and its questions
    static ConversationPlayer begin(Server server, StoppedClock clock, String heading) throws Exception {
        List<String> words = List.of(heading.split(" "));
        return new OfRound(server, clock, words.getFirst(), words.subList(1, words.size()));
    }

    abstract String address();

    /// One for each stored event.
    abstract List<String> events();

    /// What was measured, once it's over.
    abstract String score() throws Exception;

    private static String describe(Measured measured, boolean counts) {
        return words(
                measured.ceiling().map(it -> "ceiling=" + it.grade().id()).orElse("no ceiling"),
                measured.alone().map(it -> "alone=" + it.id()).orElse(""),
                counts ? "" : "uncounted");
    }

    /// @param step an action and its fields, such as `ask | text=Hello`
    String play(String step) throws Exception {
        List<String> parts = List.of(step.split(" \\| "));
        Map<String, String> fields = new HashMap<>(Map.of("item", "0"));
        for (String field : parts.subList(1, parts.size())) {
            String[] pair = field.split("=", 2);
            fields.put(pair[0], pair[1].replace("\\n", "\n"));
        }
        clock.pass(Duration.ofSeconds(Long.parseLong(fields.getOrDefault("after", "10"))));
        int status = act(parts.getFirst(), fields);

        List<String> all = events();
        List<String> result = new ArrayList<>(all.subList(Math.min(described, all.size()), all.size()));
        described = all.size();
        if (status >= 400) {
            result.add("refused with " + status);
        }
        if (parts.getFirst().equals("end")) {
            result.add(score());
        }
        return result.isEmpty() ? "nothing" : String.join("; ", result);
    }

    /// @return the HTTP status
    int act(String action, Map<String, String> fields) throws Exception {
        return api.form(address() + "/" + action, fields).statusCode();
    }

    String page() throws Exception {
        var response = api.get(address());
        Optional<String> elsewhere = response.headers().firstValue("Location");
        return elsewhere.isPresent() ? api.get(elsewhere.get()).body() : response.body();
    }

    private static String words(Object... parts) {
        return Stream.of(parts)
                .map(String::valueOf)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static String help(String level) {
        return level.matches("[12]") ? "help=" + level : "";
    }

    private static final class OfRound extends ConversationPlayer {
        private final SessionId id = SessionId.next(new SecureRandom());
        private final String format;
        private Optional<ExerciseId> work = Optional.empty();

        OfRound(Server server, StoppedClock clock, String format, List<String> questions) throws Exception {
            super(server, clock);
            this.format = format;
            if (questions.isEmpty()) {
                beginWork(Feature.formats(FeatureRegistry.ALL).named(format).orElseThrow());
                return;
            }
            RoundType type = RoundType.of(format).orElseThrow();
            List<RoundPlan.Item> items = questions.stream()
                    .map(slug -> new RoundPlan.Item(type, ExerciseId.question(new Slug(slug)), 20))
                    .toList();
            append(new RoundPlan(Optional.empty(), 1, type, type.label(), 45, items, OptionalDouble.empty()));
        }

        private void beginWork(RoundFormat of) throws Exception {
            var exercise = new ExerciseId(of.kind(), new Slug(sample().slug()));
            work = Optional.of(exercise);
            append(RoundPlan.single(of.countsAs(), exercise, 45));
            if (of.room() instanceof Room.OwnPage) {
                api.form(ExerciseRegistry.address(exercise) + "?round=" + id, Map.of("language", "python"));
            }
        }

        private void append(RoundPlan plan) {
            new MockEventLog(journal).append(id, plan, clock.instant());
        }

        private RoundSample sample() throws IOException {
            return RoundSample.of(format);
        }

        @Override
        String address() {
            return "/interview/session/" + id;
        }

        @Override
        int act(String action, Map<String, String> fields) throws Exception {
            return switch (action) {
                case "type" -> type(fields);
                case "submit" -> submit(fields);

                default -> {
                    fields.computeIfPresent("correct", (_, _) -> String.valueOf(latestMessage()));
                    yield super.act(action, fields);
                }
            };
        }

        private int latestMessage() {
            return new MockEventLog(journal)
                    .of(id).stream()
                            .filter(event -> event.body() instanceof MockEvent.Asked
                                    || event.body() instanceof MockEvent.Approach)
                            .mapToInt(MockEventLog.Event::seq)
                            .max()
                            .orElse(0);
        }

        private String code(Map<String, String> fields) throws IOException {
            return "wrong".equals(fields.get("code"))
                    ? sample().wrong()
                    : sample().right().get(stage(fields) - 1);
        }

        private static int stage(Map<String, String> fields) {
            return Integer.parseInt(fields.getOrDefault("stage", "1"));
        }

        private String stageId(Map<String, String> fields) throws IOException {
            return new ExerciseStage(work.orElseThrow(), stage(fields))
                    .idAmong(sample().right().size())
                    .shortText();
        }

        private String inEditor(Map<String, String> fields) throws IOException {
            return JSON.writeValueAsString(
                    Map.of("item", 0, "language", sample().language().id(), "source", code(fields)));
        }

        /// Also has the interviewer read the draft, so that later replies don't depend on the judge's speed.
        private int type(Map<String, String> fields) throws Exception {
            String drafts = "/api/v1/drafts/%s/%s?round=%s"
                    .formatted(stageId(fields), sample().language().id(), id);
            api.put(work.orElseThrow().is(ExerciseId.PROBLEM) ? address() + "/code" : drafts, inEditor(fields));
            int status = super.act("ask", Map.of("item", "0", "text", "I think that's it."));
            while (!Jsoup.parse(page()).select("[data-reading]").isEmpty()) {
                super.act("observe", Map.of());
            }
            return status;
        }

        private int submit(Map<String, String> fields) throws Exception {
            if (!work.orElseThrow().is(ExerciseId.PROBLEM)) {
                var body = Map.of(
                        "problem", stageId(fields),
                        "language", sample().language().id(),
                        "files", sample().files(code(fields)));
                return api.post("/api/v1/submissions", JSON.writeValueAsString(body))
                        .statusCode();
            }
            var response = api.post(address() + "/submit", inEditor(fields));
            if (response.statusCode() == 202) {
                api.get("/api/v1/submissions/"
                        + ApiClient.json(response).get("id").textValue() + "/events");
            }
            return response.statusCode();
        }

        /// Leaves out the stages, which the judge's thread may add a moment later.
        @Override
        List<String> events() {
            List<String> events = new ArrayList<>();
            String reading = "";
            for (MockEventLog.Event event : new MockEventLog(journal).of(id)) {
                JsonNode body = RecordJson.tree((Record) event.body());
                String message = reading.isEmpty()
                        ? words(name(event.body()), body.path("intent").asText(""), costs(body))
                        : reading;
                boolean reads = body.at("/reply/spoken/move").asText().equals("read-work");
                reading = reads ? message : "";
                if (!reads && event.seq() > 0 && !(event.body() instanceof MockEvent.Stage)) {
                    events.add(words(message, body.hasNonNull("reply") ? reply(body.get("reply")) : ""));
                }
            }
            return events;
        }

        private static String name(MockEvent event) {
            return event instanceof MockEvent.Moved
                    ? "item"
                    : event.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        }

        private static String costs(JsonNode body) {
            return Stream.of("time", "space")
                    .filter(cost -> !body.path(cost).asText().isEmpty())
                    .map(cost -> cost + "=" + body.get(cost).asText())
                    .collect(Collectors.joining(" "));
        }

        private static String reply(JsonNode reply) {
            return words(
                    reply.at("/spoken/plan").asBoolean() ? "plan" : "",
                    "->",
                    reply.at("/spoken/move").asText(),
                    reply.get("facts").isEmpty() ? "" : "facts=" + reply.get("facts"),
                    help(reply.at("/spoken/help").asText()),
                    reply.get("model").asText().isEmpty() ? "" : "by-model");
        }

        @Override
        String score() throws Exception {
            page(); // stores it
            return journal.results(KeptMeasurement.KIND).all(id.text()).stream()
                    .map(kept -> ConversationPlayer.describe(kept.measured(), kept.counts()))
                    .findFirst()
                    .orElse("no result");
        }
    }
}
