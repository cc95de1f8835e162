package onsite.app.platform.rounds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.rounds.RoundExerciseState.Asked;
import onsite.app.platform.rounds.RoundExerciseState.Hint;
import onsite.app.platform.rounds.RoundExerciseState.OwnTest;
import onsite.app.platform.rounds.RoundExerciseState.Sent;
import onsite.interviewer.Intent;
import org.jspecify.annotations.Nullable;

/// Replays one exercise's events, for [RoundReplay].
final class RoundExerciseReplay {
    private static final int STAGES_MAX = 20;

    private final RoundPlan.Item plan;

    private int stage;
    private int stageSeq;
    private final Map<Integer, Long> millisByStage = new HashMap<>();
    private final Map<Integer, Duration> clock = new HashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private final List<RoundExerciseState.Said> said = new ArrayList<>();
    private final List<Hint> hints = new ArrayList<>();
    private final Map<Integer, InterviewerReply> replies = new HashMap<>();
    private final List<OwnTest> tests = new ArrayList<>();
    private final List<Sent> runs = new ArrayList<>();
    private final List<Sent> submissions = new ArrayList<>();
    private String notes = "";
    private String room = "";
    private RoundExerciseState.@Nullable Result result;

    RoundExerciseReplay(RoundPlan.Item plan) {
        this.plan = plan;
    }

    RoundExerciseState built(int index) {
        return new RoundExerciseState(
                index,
                plan,
                stage,
                stageSeq,
                millisByStage,
                clock,
                asked,
                said,
                hints,
                replies,
                tests,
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

    void take(MockEvent.OfItem event, int seq) {
        clock.put(
                seq,
                Duration.ofMillis(
                        millisByStage.values().stream().mapToLong(each -> each).sum()));
        if (result != null && (event instanceof MockEvent.Hint || event instanceof MockEvent.Asked)) {
            return; // help that comes after the score must not lower it
        }
        switch (event) {
            case MockEvent.Stage it -> stage(it.stage(), seq);
            case MockEvent.Asked it -> ask(it, seq);
            case MockEvent.Said it -> {
                said.add(new RoundExerciseState.Said(seq, it.text()));
                it.reply().ifPresent(reply -> replies.put(seq, reply));
            }
            case MockEvent.Hint it ->
                it.hint().stream()
                        .filter(index -> hints.stream().noneMatch(each -> each.index() == index))
                        .forEach(index -> hints.add(new Hint(seq, index, it.given())));
            case MockEvent.Withdrawn it -> withdraw(it.message());
            case MockEvent.Test it -> tests.add(new OwnTest(seq, it.input(), it.expected(), it.trace()));
            case MockEvent.Run it -> it.submission().ifPresent(id -> runs.add(new Sent(seq, id)));
            case MockEvent.Submitted it -> it.submission().ifPresent(id -> submissions.add(new Sent(seq, id)));
            case MockEvent.Notes it -> notes = it.text();
            // Only a local path is safe, because the event may have been imported.
            case MockEvent.Opened it -> room = it.address().matches("/\\w[\\w/-]*") ? it.address() : "";
            case MockEvent.Scored it -> result = new RoundExerciseState.Result(it.points(), it.vote(), it.headline());
        }
    }

    private void ask(MockEvent.Asked event, int seq) {
        event.reply().ifPresent(reply -> replies.put(seq, reply));
        Intent intent = event.intent().orElse(Intent.QUESTION);
        Optional<Integer> index = event.question().stream().boxed().findAny();
        var now = new Asked(seq, index, event.text(), event.maybe().orElse(List.of()), seq, intent);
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

    /// Help that the message got still counts.
    private void withdraw(int message) {
        asked.removeIf(each -> each.seq() == message);
        if (replies.getOrDefault(message, InterviewerReply.NONE).help() == 0) {
            replies.remove(message);
        }
    }

    private void stage(int next, int seq) {
        if (next >= 0 && next < STAGES_MAX) {
            stage = next;
            stageSeq = seq;
        }
    }
}
