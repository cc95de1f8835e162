package onsite.app.interview.room;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.CodingView;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.interviewer.Interviewer;

/// The current exercise of a round as plain text, for an app that holds the interview.
///
/// @param item its index in the round
/// @param interviewer empty unless the exercise has a script or is a question
/// @param lines in order
/// @param starters a coding problem's starter code in each language; otherwise empty
/// @param entrance the POST URL that starts the exercise on its own page, if it has one and hasn't begun
public record InterviewSnapshot(
        int item, Optional<Interviewer> interviewer, List<Message> lines, String starters, Optional<String> entrance) {
    /// @param candidate whether the candidate said it, and not the interviewer
    /// @param text what the page shows; may be Markdown
    public record Message(boolean candidate, String text) {}

    public InterviewSnapshot {
        lines = List.copyOf(lines);
    }

    /// @return empty if the round has no exercise
    public static Optional<InterviewSnapshot> of(MockContext mocks, UserContext user, RoundState round) {
        MockUserContext mock = mocks.user(user);
        return round.current()
                .map(item -> RoundRunner.of(mock, round, item))
                .map(runner -> new InterviewSnapshot(
                        runner.item().index(),
                        round.ended() ? Optional.empty() : runner.interviewer(),
                        runner.conversation().lines().stream()
                                .map(line ->
                                        new Message(line.mine(), line.line().words()))
                                .toList(),
                        CodingView.of(mock, round, runner.item())
                                .map(InterviewSnapshot::starters)
                                .orElse(""),
                        mock.entrance(round)));
    }

    /// Whether the candidate is introducing themselves, and hasn't heard the question.
    public static boolean isIntroducing(MockContext mocks, UserContext user, RoundState round) {
        return round.current()
                .filter(item ->
                        InterviewConversation.of(mocks.user(user), round, item).isIntroducing())
                .isPresent();
    }

    /// The current exercise's stage, such as its level; 1-based.
    public static int stage(MockContext mocks, UserContext user, RoundState round) {
        return round.current()
                .flatMap(item -> mocks.user(user).workspace(round, item))
                .map(Workspace::stage)
                .orElse(1);
    }

    /// Whether ending the round now would leave work on the current exercise without a score.
    public static boolean hasUnscoredWork(MockContext mocks, UserContext user, RoundState round) {
        return round.current()
                .filter(item -> item.room().isEmpty()
                        ? new CandidateWork(mocks.user(user), round, item).isUnsubmitted()
                        : item.result().isEmpty())
                .isPresent();
    }

    private static String starters(CodingView coding) {
        return coding.codes().stream()
                .filter(InitialEditorCode::available)
                .map(code -> "Starter code in " + code.label() + ":\n"
                        + code.starter().strip())
                .collect(Collectors.joining("\n\n"));
    }

    public static boolean offersExtra(MockContext mocks, UserContext user, RoundState round) {
        return new ExtraProblem(mocks.user(user), round).isOffered();
    }
}
