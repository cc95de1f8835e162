package onsite.app.interview.room;

import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.stream.Stream;
import onsite.app.interview.mock.AssessmentCloser;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.Conversation;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.debrief.Tool;
import onsite.exercise.interview.Company;
import onsite.interviewer.Interviewer;
import onsite.interviewer.Move;
import onsite.interviewer.Narrator;
import onsite.interviewer.Reply;
import onsite.interviewer.Transcript;

/// Holds a round of any kind: it decides who speaks and when, briefs the model, watches the clock, and ends the round.
/// It's a snapshot, so read it again after storing something.
///
/// @param item the exercise that's being discussed
record RoundRunner(MockUserContext mock, RoundState round, RoundExerciseState item, Conversation conversation) {
    /// Stands for the model's name if an app holds the interview.
    static final String APP = "your assistant";

    /// After this long without a word or an edit, the interviewer may speak up.
    static final Duration QUIET_MAX = Duration.ofMinutes(4);

    static RoundRunner of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        Conversation conversation = mock.ownConversation(round, item)
                .map(Workspace.WithConversation::conversation)
                .orElseGet(() -> new ExerciseConversation(mock, round, item));
        return new RoundRunner(mock, round, item, conversation);
    }

    static RoundRunner of(RoundExerciseRequest request) {
        return of(request.mock(), request.round(), request.item());
    }

    /// After the events since; empty once the round is over, or has moved to another exercise.
    Optional<RoundRunner> reloaded() {
        MockUserContext fresh = mock.mocks().user(mock.app().user(mock.user().person()));
        return fresh.sessions()
                .round(round.id())
                .filter(now -> !now.ended() && now.item() == item.index())
                .flatMap(now -> now.current().map(current -> of(fresh, now, current)));
    }

    /// Empty if the exercise's workspace has the conversation. The judge then has no part in it.
    Optional<ExerciseConversation> inRound() {
        return conversation instanceof ExerciseConversation it ? Optional.of(it) : Optional.empty();
    }

    ModelTurns turns() {
        return new ModelTurns(this);
    }

    boolean isHeldByApp() {
        return conversation
                .latestTurn()
                .filter(turn -> turn.model().equals(APP))
                .isPresent();
    }

    boolean isModelDown() {
        return conversation
                .latestTurn()
                .filter(turn -> !turn.failure().isEmpty())
                .isPresent();
    }

    /// On the round's clock; negative in overtime.
    private Duration left() {
        return Duration.ofMinutes(round.plan().minutes())
                .minus(round.used(mock.app().now()));
    }

    /// Every event restarts the round's clock.
    private Duration quiet() {
        Instant now = mock.app().now();
        Optional<Instant> edited = new CandidateWork(mock, round, item).editedAt();
        Instant active = Stream.concat(round.runningSince().stream(), edited.stream())
                .max(Instant::compareTo)
                .orElse(now);
        return Duration.between(active, now);
    }

    private Transcript transcript() {
        return ConversationLine.transcript(conversation.lines());
    }

    /// Whether there's something new for a model, or the candidate seems stuck.
    boolean isTurnDue() {
        if (conversation.hasNews()) {
            return true;
        }
        return left().isPositive()
                && !isModelDown()
                && !transcript().has(Move.CLOSE)
                && quiet().compareTo(QUIET_MAX) >= 0;
    }

    /// Returns at once.
    ///
    /// @return false if no model in Setup interviews
    boolean startTurn() {
        return !round.plan().shared() && !item.plan().assessed() && !isHeldByApp() && turns().begin();
    }

    /// Mentions the clock near the end, and lets the model take a turn that's due.
    ///
    /// @return whether the interviewer speaks
    boolean speakUp() {
        if (round.paused() || round.plan().shared() || item.plan().assessed() || turns().isSpeaking()) {
            return false;
        }
        Optional<Reply> clock = Narrator.clock(left(), transcript());
        clock.ifPresent(conversation::say);
        boolean isDue = clock.isPresent() ? conversation.hasNews() : isTurnDue();
        return (isDue && startTurn()) || clock.isPresent();
    }

    /// What a model gets for its next turn; empty if nothing is prepared for the exercise.
    Optional<Interviewer> interviewer() {
        String brief = mock.app()
                .interview()
                .interviewerBrief(mock.mocks().roundKinds().bar(item.plan()));
        return conversation
                .interviewer(new Conversation.Setting(brief, company(), left()))
                .map(it -> it.with(status(), tools()));
    }

    private List<Tool> tools() {
        List<Tool> tools = new ArrayList<>(mock.tools(round, item));
        inRound().ifPresent(now -> tools.addAll(new ExerciseTools(this).all(now)));
        return tools;
    }

    /// That of the round's loop, or else of the candidate's next interview.
    private Optional<Company> company() {
        return round.plan()
                .loop()
                .flatMap(mock.sessions()::loop)
                .flatMap(loop -> mock.user().interviews().company(loop.loop().company()))
                .or(mock.draws()::targetCompany);
    }

    private String status() {
        var status = new StringJoiner(" ");
        if (round.hasAnother(item)) {
            status.add("Another question follows. Give this one about %d minutes in all."
                    .formatted(item.plan().minutes()));
        }
        if (quiet().compareTo(QUIET_MAX) >= 0) {
            status.add("They've neither spoken nor typed for %d minutes.".formatted(quiet().toMinutes()));
        }
        return status.toString();
    }

    /// Ends a round, after the work on an exercise's own page. With the field `review`, it only finishes that work:
    /// its page may have a last question, and the round may have another exercise.
    ///
    /// @return the URL to go on at
    static String end(MockUserContext mock, RoundState round, Context request) {
        if (round.plan().isAssessment()) {
            new AssessmentCloser(mock).close(round.id());
            return round.address();
        }
        Optional<RoundExerciseState> open = round.current().filter(RoundExerciseState::isOpenOnOwnPage);
        Optional<Workspace> workspace = open.flatMap(item -> mock.workspace(round, item));
        if (!round.ended() && workspace.isPresent()) {
            workspace.get().finish(request);
            if (request.formParam("review") != null) {
                return open.orElseThrow().room();
            }
        }
        mock.sessions()
                .round(round.id())
                .filter(now -> !now.ended())
                .ifPresent(now -> mock.sessions().add(now, new MockEvent.Ended(OptionalInt.empty())));
        return round.address();
    }
}
