package onsite.app.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.store.SessionLog.Event;
import onsite.app.store.SessionLog.Kind;
import onsite.coach.mock.RoundVote;
import onsite.exercise.interview.Grade;
import org.jspecify.annotations.Nullable;

/// Rebuilds a round's state from its events.
///
/// Events after the end don't change what came before; grades come after the end, and only the first guess counts. The
/// candidate can undo the end for a short time.
final class RoundReplay {
    private final RoundPlan plan;
    private final Event first;
    private final List<ItemReplay> items = new ArrayList<>();
    private int item;
    private @Nullable Instant since;
    private @Nullable Instant endedAt;
    private @Nullable Grade guess;
    private Map<String, Grade> self = Map.of();
    private Map<String, Grade> interviewer = Map.of();
    private String remark = "";

    private RoundReplay(RoundPlan plan, Event first) {
        this.plan = plan;
        this.first = first;
        this.since = first.at();
        // Time passes even in a round without exercises.
        plan.items().forEach(each -> items.add(new ItemReplay(each)));
    }

    static Optional<RoundState> of(List<Event> events) {
        if (events.isEmpty() || events.getFirst().kind() != Kind.ROUND) {
            return Optional.empty();
        }
        return RoundPlan.read(events.getFirst().body()).map(plan -> {
            var replay = new RoundReplay(plan, events.getFirst());
            events.stream().skip(1).forEach(replay::take);
            return replay.state();
        });
    }

    private RoundState state() {
        List<RoundItem> built = new ArrayList<>();
        for (ItemReplay each : items) {
            built.add(each.built(built.size()));
        }
        return new RoundState(
                first.session(),
                plan,
                first.at(),
                item,
                built,
                Optional.ofNullable(since),
                Optional.ofNullable(endedAt),
                Optional.ofNullable(guess),
                self,
                interviewer,
                remark);
    }

    private void take(Event event) {
        switch (event.kind()) {
            case PREDICTED -> {
                if (endedAt != null && guess == null) {
                    guess = guess(event.body()).orElse(null);
                }
            }
            case GRADED -> grade(event.body());
            default -> {
                if (event.kind() == Kind.RESUMED
                        && !state().undoEndWithin(event.at()).isZero()) {
                    endedAt = null;
                }
                if (endedAt == null) {
                    takeRunning(event);
                }
            }
        }
    }

    /// A guess is one grade, or one for each criterion.
    private static Optional<Grade> guess(JsonNode body) {
        return Grade.of(body.path("guess").asText())
                .or(() -> Optional.of(grades(body).values())
                        .filter(grades -> !grades.isEmpty())
                        .map(RoundVote::of));
    }

    private void grade(JsonNode body) {
        Map<String, Grade> grades = grades(body);
        if (endedAt == null || grades.isEmpty()) {
            return;
        }
        if (body.path("by").asText().equals("interviewer")) {
            interviewer = grades;
            remark = body.path("remark").asText();
        } else if (guess != null) {
            self = grades;
        }
    }

    private void takeRunning(Event event) {
        Instant at = event.at();
        switch (event.kind()) {
            case PAUSED -> stop(at);
            case RESUMED -> {
                if (since == null) {
                    since = at;
                }
            }
            case ENDED -> {
                stop(at);
                endedAt = at;
            }
            case ITEM -> {
                int next = event.body().path("item").asInt(-1);
                if (next >= 0 && next < items.size()) {
                    lap(at);
                    item = next;
                }
            }
            default -> {
                int index = event.body().path("item").asInt(-1);
                if (index >= 0 && index < items.size()) {
                    lap(at);
                    items.get(index).take(event);
                }
            }
        }
    }

    private void lap(Instant at) {
        if (since != null && at.isAfter(since)) {
            stop(at);
            since = at;
        }
    }

    /// Stops the clock, and adds the elapsed time to the current stage.
    private void stop(Instant at) {
        if (since != null && item < items.size()) {
            // Never subtract time if the clock was set back.
            items.get(item).spend(Math.max(0, Duration.between(since, at).toMillis()));
        }
        since = null;
    }

    private static Map<String, Grade> grades(JsonNode body) {
        Map<String, Grade> grades = new HashMap<>();
        body.path("grades")
                .properties()
                .forEach(field ->
                        Grade.of(field.getValue().asText()).ifPresent(grade -> grades.put(field.getKey(), grade)));
        return grades;
    }
}
