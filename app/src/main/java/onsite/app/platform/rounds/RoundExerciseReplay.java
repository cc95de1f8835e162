package onsite.app.platform.rounds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.rounds.RoundExerciseState.Approach;
import onsite.app.platform.rounds.RoundExerciseState.Asked;
import onsite.app.platform.rounds.RoundExerciseState.Hint;
import onsite.app.platform.rounds.RoundExerciseState.OwnTest;
import onsite.app.platform.rounds.RoundExerciseState.Sent;
import onsite.interviewer.Costs;
import onsite.interviewer.Intent;
import org.jspecify.annotations.Nullable;

/// Replays one exercise's events, for [RoundReplay].
final class RoundExerciseReplay {
    private static final int STAGES_MAX = 20;

    private final RoundPlan.Item plan;

    private int stage;
    private int stageSeq;
    private int previousStage;
    private int previousStageSeq;
    private final Map<Integer, Long> millisByStage = new HashMap<>();
    private final Map<Integer, Duration> clock = new HashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private final List<RoundExerciseState.Said> said = new ArrayList<>();
    private final List<Hint> hints = new ArrayList<>();
    private final List<Approach> approaches = new ArrayList<>();
    private final Map<Integer, InterviewerReply> replies = new HashMap<>();
    private final List<OwnTest> tests = new ArrayList<>();
    private RoundObservations observations = RoundObservations.NONE;
    private @Nullable Costs complexity;
    private int complexitySeq;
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
                approaches,
                replies,
                Stream.concat(tests.stream(), dryRuns())
                        .sorted(Comparator.comparingInt(OwnTest::seq))
                        .toList(),
                observations,
                Optional.ofNullable(complexity),
                complexitySeq,
                runs,
                submissions,
                notes,
                room,
                Optional.ofNullable(result));
    }

    /// The whole message is a dry run's trace.
    private Stream<OwnTest> dryRuns() {
        return observations
                .counted(StoredObservation.About.DRY_RUN)
                .map(each -> new OwnTest(
                        each.seq(), each.noted().value(), each.noted().detail(), words(each.seq())));
    }

    private String words(int seq) {
        return Stream.concat(
                        asked.stream().filter(each -> each.seq() == seq).map(Asked::text),
                        approaches.stream().filter(each -> each.seq() == seq).map(Approach::text))
                .findFirst()
                .orElse("");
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
        if (result != null
                && (event instanceof MockEvent.Hint
                        || event instanceof MockEvent.Asked
                        || event instanceof MockEvent.Approach)) {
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
            case MockEvent.Approach it -> {
                var costs = new Costs(it.time(), it.space(), it.timeAsSaid(), it.spaceAsSaid());
                approaches.add(new Approach(seq, it.text(), costs));
                it.reply().ifPresent(reply -> keep(reply, seq));
            }
            case MockEvent.Withdrawn it -> withdraw(it.message());
            case MockEvent.Confirmed it -> observations = observations.confirmedUpTo(it.upTo());
            case MockEvent.Dismissed it ->
                observations = observations
                        .find(it.message(), it.index())
                        .map(observations::dismissing)
                        .orElse(observations);
            case MockEvent.Complexity it -> {
                complexity = new Costs(it.time(), it.space(), it.timeAsSaid(), it.spaceAsSaid());
                complexitySeq = seq;
            }
            case MockEvent.Test it -> tests.add(new OwnTest(seq, it.input(), it.expected(), it.trace()));
            case MockEvent.Run it -> it.submission().ifPresent(id -> runs.add(new Sent(seq, id)));
            case MockEvent.Submitted it -> it.submission().ifPresent(id -> submissions.add(new Sent(seq, id)));
            case MockEvent.Notes it -> notes = it.text();
            // Only a local path is safe, because the event may have been imported.
            case MockEvent.Opened it -> room = it.address().matches("/\\w[\\w/-]*") ? it.address() : "";
            case MockEvent.Scored it -> result = new RoundExerciseState.Result(it.points(), it.vote(), it.headline());
        }
    }

    private void keep(InterviewerReply reply, int seq) {
        replies.put(seq, reply);
        observations = observations.with(seq, reply.observed().orElse(List.of()));
    }

    private void ask(MockEvent.Asked event, int seq) {
        event.reply().ifPresent(reply -> keep(reply, seq));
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

    /// An approach that's withdrawn takes the stage that it began with it. Help still counts.
    private void withdraw(int message) {
        asked.removeIf(each -> each.seq() == message);
        observations = observations.withoutMessage(message);
        if (replies.getOrDefault(message, InterviewerReply.NONE).help() == 0) {
            replies.remove(message);
        }
        if (approaches.removeIf(each -> each.seq() == message) && stageSeq == message + 1) {
            stage = previousStage;
            stageSeq = previousStageSeq;
        }
    }

    private void stage(int next, int seq) {
        if (next >= 0 && next < STAGES_MAX) {
            previousStage = stage;
            previousStageSeq = stageSeq;
            stage = next;
            stageSeq = seq;
        }
    }
}
