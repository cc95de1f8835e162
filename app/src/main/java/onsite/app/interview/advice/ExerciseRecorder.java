package onsite.app.interview.advice;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.interview.conversation.ConversationLine;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.CandidateWork.Judged;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.RoomAnswerSource;
import onsite.app.platform.rounds.ExerciseRecord;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.ScoreWeaknesses;
import onsite.coach.session.SessionScore;
import onsite.interviewer.Brief;
import onsite.rubrics.AnswerType;
import onsite.rubrics.advice.Habit;
import onsite.rubrics.advice.Silence;
import onsite.rubrics.advice.Timeline;
import onsite.rubrics.advice.Weakness;
import onsite.rubrics.advice.Weakness.Scene;
import onsite.rubrics.advice.Weakness.Weight;

/// Collects the [ExerciseRecord] of one exercise, whatever its format.
record ExerciseRecorder(RoundAdvice advice, RoundExerciseState item) {

    ExerciseRecord record(List<RoomAnswerSource> rooms) {
        return rooms.stream()
                .flatMap(room -> room.record(advice.mock().user(), item).stream())
                .findFirst()
                .map(this::withSilence)
                .orElseGet(this::inRound);
    }

    private ExerciseRecord withSilence(ExerciseRecord room) {
        Stream<Weakness> silence = room.canRetry() ? silence(room.timeline()).stream() : Stream.empty();
        return new ExerciseRecord(
                room.timeline(),
                Stream.concat(room.weaknesses().stream(), silence).toList(),
                room.canRetry());
    }

    private Optional<Weakness> silence(Timeline timeline) {
        return advice.wasRecorded() ? Optional.empty() : Silence.in(timeline);
    }

    private ExerciseRecord inRound() {
        MockUserContext mock = advice.mock();
        RoundState round = advice.round();
        if (item.index() != round.item()
                && item.millisByStage().isEmpty()
                && item.clock().isEmpty()) {
            return new ExerciseRecord(
                    new Timeline(List.of()), round.isRetry() ? List.of() : List.of(unreached()), false);
        }
        var moments = new ExerciseTimeline(mock, round, item);
        Timeline timeline = moments.all();
        List<Weakness> all = new ArrayList<>();
        if (!item.room().isEmpty()) {
            all.addAll(onOwnPage());
        } else if (mock.question(item).isPresent()) {
            advice.story(item)
                    .filter(story -> story.type() == AnswerType.STORY)
                    .ifPresent(story -> all.addAll(new AnswerWeaknesses(timeline).inStory(story, advice.isJudged())));
        } else if (mock.ownPage(item).isEmpty()) {
            mock.brief(round, item).ifPresent(brief -> all.addAll(inWork(brief, moments, timeline)));
        }
        return new ExerciseRecord(timeline, all, moments.isComplete());
    }

    private Weakness unreached() {
        RoundState round = advice.round();
        Duration left = Duration.ofMinutes(round.plan().minutes())
                .minus(round.used(advice.mock().app().now()));
        boolean hadTime = left.compareTo(Duration.ofMinutes(
                        round.plan().items().get(item.index()).minutes()))
                >= 0;
        return new Weakness(
                Habit.PACE,
                Weight.DECISIVE,
                "You didn't get to question " + (item.index() + 1),
                "",
                hadTime
                        ? "You ended the round with time left for it. Stay until the last question, as you would in a real interview."
                        : "Ask at the start how many questions there are, and move on once one has had its share of the time.",
                Scene.NONE);
    }

    private List<Weakness> onOwnPage() {
        return score().map(score -> ScoreWeaknesses.of(score, item.plan().type()))
                .orElse(List.of());
    }

    /// Of an interview on its own page; empty until it's stored.
    Optional<SessionScore> score() {
        String session = item.room().substring(item.room().lastIndexOf('/') + 1);
        return advice.mock().user().journal().results(RoundEntries.SESSION_SCORE).all(session).stream()
                .findFirst();
    }

    private List<Weakness> inAcceptedCode(ExerciseTimeline moments) {
        return moments.judged().reversed().stream()
                .filter(Judged::isAccepted)
                .findFirst()
                .flatMap(last -> advice.mock()
                        .mocks()
                        .formats()
                        .script(item.plan())
                        .map(script -> script.weaknesses(last.submission(), last.judgement())))
                .orElse(List.of());
    }

    private List<Weakness> inWork(Brief brief, ExerciseTimeline moments, Timeline timeline) {
        var work = new WorkWeaknesses(item, brief, moments, timeline);
        List<Weakness> all = new ArrayList<>(work.inResults());
        all.addAll(inAcceptedCode(moments));
        if (moments.isComplete() && !wasHeldByFriend()) {
            all.addAll(work.inConversation());
            List<ConversationLine> lines = InterviewConversation.of(advice.mock(), advice.round(), item)
                    .lines();
            new AnswerWeaknesses(timeline)
                    .declined(FollowUpPair.of(lines, brief.followUps()))
                    .ifPresent(all::add);
        }
        Optional.ofNullable(advice.result().scores().get(item.index()))
                .ifPresent(score -> new ScorecardWeaknesses(score, timeline)
                        .all().stream()
                                // The headline says so, and it's nothing to practice.
                                .filter(row -> row.habit() != Habit.PLANNING || !item.hasUnconfirmedApproach())
                                .filter(row -> all.stream().noneMatch(each -> repeats(row, each)))
                                .toList()
                                .forEach(all::add));
        if (moments.isComplete() && !wasHeldByFriend()) {
            silence(timeline).ifPresent(all::add);
        }
        return all;
    }

    /// The row for the solution is also the one that slow code and hints cost points in.
    private static boolean repeats(Weakness row, Weakness found) {
        return row.habit() == found.habit() || (row.habit() == Habit.CORRECTNESS && found.weight() == Weight.DECISIVE);
    }

    /// A friend talks on a call, which Onsite doesn't hear.
    private boolean wasHeldByFriend() {
        boolean tookNotes = item.replies().values().stream()
                .anyMatch(reply -> reply.observed().isPresent());
        boolean hasMessages = !item.approaches().isEmpty()
                || item.asked().stream().anyMatch(each -> !each.text().isEmpty());
        return !advice.round().interviewer().isEmpty() || (hasMessages && !tookNotes);
    }
}
