package onsite.app.interview.debrief;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.feedback.FeedbackView;
import onsite.app.interview.feedback.ModelFeedback;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.html.Html;
import onsite.app.platform.modelclient.TokenUsage;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.RoundState;
import onsite.coach.mock.RoundResult;
import onsite.debrief.Habit;
import onsite.debrief.Moment;
import onsite.debrief.Round;
import onsite.debrief.Timeline;

/// Opens the debrief of a finished round, for whichever page shows it. Thread-safe.
public record RoundDebriefs(RoundSubjects subjects, ModelFeedback model) {

    /// The view model of the parts' templates.
    ///
    /// @param feedback empty if the round takes no reader
    public record View(
            RoundDebrief debrief,
            Optional<FeedbackView> feedback,
            Timeline timeline,
            Predicate<Moment> canRetry,
            TokenUsage usage) {

        /// Enough to see how a moment went.
        private static final int COMPARED_MAX = 6;

        /// The conversation as it was held. Empty if the numbered lines have all of it, and no model spoke.
        public List<ConversationLine> wholeConversation() {
            RoundState round = debrief.round();
            List<ConversationLine> lines = round.gradedItems().stream()
                    .filter(item -> item.room().isEmpty() && RoundSubjects.isReached(round, item))
                    .flatMap(item -> InterviewConversation.of(debrief.mock(), round, item).lines().stream())
                    .toList();
            Set<String> numbered =
                    timeline.entries().stream().map(Timeline.Entry::text).collect(Collectors.toSet());
            boolean addsAnything = lines.stream()
                    .anyMatch(each ->
                            each.byModel() || !numbered.contains(each.line().words()));
            return addsAnything && feedback.isPresent() ? lines : List.of();
        }

        public List<DebriefView.Link> answersAbove() {
            return AnswersAbove.of(debrief);
        }

        /// Empty unless the round is a retry.
        public Optional<Comparison> comparison() {
            Optional<Round.Retry> tried =
                    feedback.flatMap(it -> it.subject().round().retry());
            if (tried.isEmpty() || tried.get().first().entries().isEmpty()) {
                return Optional.empty();
            }
            RoundState.Retry retry = debrief.round().retry().orElseThrow();
            List<Timeline.Entry> then = tried.get().first().entries();
            return Optional.of(new Comparison(
                    "/interview/session/" + retry.of(),
                    new Moment(then.getFirst().moment().item(), retry.before(), Duration.ZERO),
                    then.stream().limit(COMPARED_MAX).toList(),
                    timeline.entries().stream()
                            .skip(tried.get().from() - 1L)
                            .limit(COMPARED_MAX)
                            .toList()));
        }
    }

    /// What followed a moment in the first round, and in its retry.
    ///
    /// @param address of the first round
    public record Comparison(String address, Moment moment, List<Timeline.Entry> then, List<Timeline.Entry> now) {}

    /// Sends the round to the model, if the candidate has agreed to that.
    public DebriefParts open(MockUserContext mock, RoundState round) {
        Optional<Subject> subject = RoundSubjects.isReadable(round)
                ? Optional.of(subjects.of(mock, round)).filter(it -> needsFeedback(mock, round, it))
                : Optional.empty();
        if (subject.isPresent()) {
            model.startIfDue(mock.user(), subject.get(), round.endedAt().orElseThrow());
        }
        // First, so that a debrief that arrives now isn't missing from the result.
        Optional<FeedbackView> feedback = subject.map(it -> FeedbackView.of(model, mock.user(), it));
        var debrief = RoundDebrief.of(mock, round);
        var view = new View(
                debrief,
                feedback,
                subject.map(it -> it.round().timeline()).orElse(new Timeline(List.of())),
                subjects.retries(mock, round),
                TokenUsage.of(mock.user().journal(), round.subject()));
        Function<String, Html> part = name -> mock.app().templates().part("interview/debrief/" + name, view);
        return new DebriefParts(
                part.apply("head"),
                part.apply("text"),
                part.apply("measured"),
                feedback.map(it -> mock.app().templates().part("interview/feedback/coach", it))
                        .orElse(Html.NONE),
                part.apply("round"),
                new NextStep(mock, round).after(weakness(debrief.result())),
                RoundSubjects.isReadable(round) ? Optional.of(round.id()) : Optional.empty());
    }

    private static Optional<Habit> weakness(RoundResult result) {
        return result.debrief().flatMap(debrief -> debrief.weaknesses().stream().findFirst());
    }

    /// A round that was judged by running it needs no reader if nothing was said.
    private static boolean needsFeedback(MockUserContext mock, RoundState round, Subject subject) {
        RoundResult result = mock.sessions().result(round);
        return subject.round().hasWork() || !result.judged() || result.debrief().isPresent();
    }
}
