package onsite.app.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.rounds.RoundItem.Approach;
import onsite.app.rounds.RoundItem.Asked;
import onsite.app.rounds.RoundItem.Costs;
import onsite.app.rounds.RoundItem.Hint;
import onsite.app.rounds.RoundItem.Intent;
import onsite.app.rounds.RoundItem.OwnTest;
import onsite.app.rounds.RoundItem.Sent;
import onsite.app.store.SessionLog.Event;
import onsite.app.store.SubmissionId;
import onsite.exercise.Identified;
import onsite.exercise.interview.Grade;
import org.jspecify.annotations.Nullable;

/// Replays one exercise's events, for [RoundReplay].
final class ItemReplay {
    private static final int STAGES_MAX = 20;

    private final RoundPlan.Item plan;
    private int stage;
    private int stageSeq;
    private final Map<Integer, Long> millisByStage = new HashMap<>();
    private final Map<Integer, Duration> clock = new HashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private final List<RoundItem.Said> said = new ArrayList<>();
    private final List<Hint> hints = new ArrayList<>();
    private final List<Approach> approaches = new ArrayList<>();
    private final List<OwnTest> tests = new ArrayList<>();
    private @Nullable Costs complexity;
    private int complexitySeq;
    private final List<Sent> runs = new ArrayList<>();
    private final List<Sent> submissions = new ArrayList<>();
    private String notes = "";
    private String room = "";
    private RoundItem.@Nullable Result result;

    ItemReplay(RoundPlan.Item plan) {
        this.plan = plan;
    }

    RoundItem built(int index) {
        return new RoundItem(
                index,
                plan,
                stage,
                stageSeq,
                millisByStage,
                clock,
                asked,
                said,
                hints,
                approaches,
                tests,
                Optional.ofNullable(complexity),
                complexitySeq,
                runs,
                submissions,
                notes,
                room,
                Optional.ofNullable(result));
    }

    /// Adds time to the current stage.
    void spend(long millis) {
        millisByStage.merge(stage, millis, Long::sum);
    }

    void take(Event event) {
        JsonNode body = event.body();
        int seq = event.seq();
        clock.put(
                seq,
                Duration.ofMillis(
                        millisByStage.values().stream().mapToLong(each -> each).sum()));
        switch (event.kind()) {
            case STAGE -> stage(body.path("stage").asInt(-1), seq);
            case ASKED -> ask(seq, body);
            case SAID -> said.add(new RoundItem.Said(seq, text(body)));
            case HINT ->
                whole(body, "hint")
                        .filter(i -> hints.stream().noneMatch(h -> h.index() == i))
                        .map(i -> new Hint(seq, i, body.path("given").asBoolean()))
                        .ifPresent(hints::add);
            case APPROACH ->
                approaches.add(new Approach(
                        seq, text(body), costs(body), body.path("offTopic").asBoolean()));
            case COMPLEXITY -> {
                complexity = costs(body);
                complexitySeq = seq;
            }
            case TEST ->
                tests.add(new OwnTest(
                        seq, body.path("input").asText(), body.path("expected").asText()));
            case RUN -> sent(seq, body).ifPresent(runs::add);
            case SUBMITTED -> sent(seq, body).ifPresent(submissions::add);
            case NOTES -> notes = text(body);
            case OPENED -> room = address(body);
            case SCORED ->
                result = new RoundItem.Result(
                        body.path("points").asInt(),
                        Grade.of(body.path("vote").asText()),
                        body.path("headline").asText());
            case ROUND, LOOP, LINK, BEGUN, ITEM, PAUSED, RESUMED, ENDED, PREDICTED, GRADED -> {
                // Round-level events, not specific to an exercise.
            }
        }
    }

    private void ask(int seq, JsonNode body) {
        List<Integer> maybe = new ArrayList<>();
        body.path("maybe").forEach(number -> maybe.add(number.asInt()));
        Intent intent =
                Identified.of(Intent.class, body.path("intent").asText()).orElse(Intent.QUESTION);
        var now = new Asked(seq, whole(body, "question"), text(body), maybe, seq, intent);
        if (now.text().isEmpty()) {
            for (Asked unclear : asked) {
                if (now.index().filter(unclear.maybe()::contains).isPresent()) {
                    // The candidate is only clarifying an earlier question.
                    asked.set(
                            asked.indexOf(unclear),
                            new Asked(seq, now.index(), unclear.text(), List.of(), unclear.seq(), intent));
                    return;
                }
            }
        }
        asked.add(now);
    }

    private void stage(int next, int seq) {
        if (next >= 0 && next < STAGES_MAX) {
            stage = next;
            stageSeq = seq;
        }
    }

    private static Optional<Integer> whole(JsonNode body, String name) {
        return body.path(name).isInt() ? Optional.of(body.path(name).intValue()) : Optional.empty();
    }

    private static String text(JsonNode body) {
        return body.path("text").asText();
    }

    /// Only accepts a local path, because the event may have been imported.
    private static String address(JsonNode body) {
        String address = body.path("address").asText();
        return address.matches("/\\w[\\w/-]*") ? address : "";
    }

    private static Costs costs(JsonNode body) {
        return new Costs(body.path("time").asText(), body.path("space").asText());
    }

    private static Optional<Sent> sent(int seq, JsonNode body) {
        return SubmissionId.of(body.path("submission").asText()).map(id -> new Sent(seq, id));
    }
}
