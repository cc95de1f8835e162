package onsite.app.interview.room;

import java.util.Optional;
import onsite.app.interview.conversation.CodingStage;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.CodingView;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.QuestionView;
import onsite.app.interview.mock.RoundTimer;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.FollowUpAnswers;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;

/// The candidate's view model of a mock round in progress.
///
/// @param counts whether the round would count if it ended now
/// @param unsubmitted whether the latest code of some exercise has no verdict
/// @param room the POST URL that starts the exercise on its own page; empty if it has none
public record RoundInProgressView(
        RoundState round,
        RoundTimer timer,

        boolean counts,
        boolean unsubmitted,
        boolean offersExtra,
        String room,
        Optional<Room.OwnPage> invitation,
        Optional<Workspace.WithConversation> ownConversation,
        Optional<CodingView> coding,
        Optional<QuestionView> question,
        Optional<InterviewConversation> conversation,
        Optional<TalkView> talk) {

    static RoundInProgressView of(MockUserContext mock, RoundState round) {
        Optional<RoundExerciseState> current = round.current();
        Optional<RoundRunner> runner =
                current.filter(item -> !item.plan().assessed()).map(item -> RoundRunner.of(mock, round, item));
        return new RoundInProgressView(
                round,
                RoundTimer.of(mock.mocks(), round),
                mock.sessions().result(round).counts(),
                round.gradedItems().stream().anyMatch(item -> new CandidateWork(mock, round, item).isUnsubmitted()),
                new ExtraProblem(mock, round).isOffered(),
                mock.entrance(round).orElse(""),
                current.flatMap(mock::ownPage),
                current.flatMap(item -> mock.ownConversation(round, item)),
                current.flatMap(item -> CodingView.of(mock, round, item)),
                current.filter(item -> !item.isProblem()).map(item -> QuestionView.of(mock, round, item)),
                runner.flatMap(RoundRunner::inRound).map(ExerciseConversation::said),
                runner.map(TalkView::of));
    }

    /// Whether the round has reached the stage for code.
    public boolean isCoding() {
        return round.current()
                .filter(item -> item.stage() >= CodingStage.CODE.index())
                .isPresent();
    }

    public String address() {
        return round.address();
    }

    /// Whether the candidate is working on an exercise's own page.
    public boolean isOnOwnPage() {
        return round.current().filter(RoundExerciseState::isOpenOnOwnPage).isPresent();
    }

    /// The ids of the parts of the page that a message may change. An exercise's own page keeps its header.
    public String parts() {
        String own = ownConversation.map(Workspace.WithConversation::parts).orElse("");
        return ("talk-log clarify " + (isOnOwnPage() ? own : "session-head")).strip();
    }

    /// An exercise in the shared editor shows its own stages.
    public boolean hasOutline() {
        return coding.isPresent() || talk.filter(TalkView::takesMessages).isEmpty();
    }

    /// Whether ending a guided interview on its own page would skip prepared questions.
    public boolean skipsQuestions() {
        return ownConversation
                        .filter(Workspace.WithConversation::hasOpenQuestions)
                        .isPresent()
                && talk.filter(TalkView::isLedByModel).isEmpty();
    }

    public boolean isAssessment() {
        return round.plan().isAssessment();
    }

    public String title() {
        if (round.isRetry()) {
            return "Trying it again";
        }
        if (isAssessment()) {
            return round.plan().name();
        }
        return round.plan().loop().isPresent() ? round.plan().title() : "Mock round";
    }

    /// Whether the interviewer is waiting for an answer.
    public boolean owesAnswer() {
        return conversation
                .filter(it -> !round.isExtra(it.item()) && !round.isRetry())
                .filter(it -> !it.endsWithMessage()
                        && new FollowUpAnswers(it.item())
                                .isOwed(it.transcript().pending().move()))
                .isPresent();
    }

    /// The first exercise that the candidate hasn't reached.
    public Optional<Integer> unseen() {
        return round.gradedItems().stream()
                .filter(item -> item.index() != round.item() && !round.isRetry())
                .filter(item -> item.millisByStage().isEmpty() && item.room().isEmpty())
                .map(RoundExerciseState::index)
                .findFirst();
    }
}
