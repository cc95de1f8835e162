package onsite.app.exercises.systemdesign;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.InterviewerSeat;
import onsite.app.platform.modelclient.InterviewerTurns;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.session.Session;
import onsite.catalog.interview.Bar;
import onsite.exercise.interview.Company;
import onsite.interviewer.Interviewer;
import onsite.systemdesign.interviewing.DesignBriefing;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// The model's place in one design interview: whether it leads, what it gets, and where its turns go.
record DesignSeat(AppContext app, UserContext user, Session<DesignEvent, DesignSession> session) {
    private ModelAccess access() {
        return app.model(user);
    }

    InterviewerSeat seat() {
        return new InterviewerSeat(access(), RoundState.subject(session.state().mockRound()), session.address());
    }

    /// The model in Setup, if it may interview. A repair has no interviewer.
    Optional<String> modelName() {
        return session.state().isRepair() ? Optional.empty() : access().interviewerName();
    }

    boolean isHeldByApp() {
        return session.state()
                .responses()
                .latest()
                .filter(it -> it.model().equals(InterviewerSeat.APP))
                .isPresent();
    }

    /// Whether the candidate moves the interview on with the page's controls.
    boolean isGuided() {
        return modelName().isEmpty()
                || isHeldByApp()
                || session.state().responses().hasFailed();
    }

    private Instant end() {
        return session.began().plus(Duration.ofMinutes(DesignSessionType.minutes(user, session)));
    }

    private boolean isDue() {
        return !session.state().isOver()
                && !isHeldByApp()
                && session.state().responses().isDue(app.now(), end());
    }

    /// Returns at once.
    ///
    /// @return false if the model has no reason to speak, or there's none
    boolean takeTurnIfDue() {
        return modelName().isPresent() && isDue() && seat().takeTurn(new Turns());
    }

    Interviewer interviewer() {
        return new DesignBriefing(session.state())
                .interviewer(
                        app.interview().interviewerBrief(Bar.DESIGN),
                        company(),
                        Duration.between(app.now(), end()),
                        new InterviewerTools(session).all());
    }

    private Optional<Company> company() {
        return DesignSessionType.round(user, session.state().mockRound())
                .flatMap(round -> round.plan().loop())
                .flatMap(loop -> InterviewLoopState.of(new MockEventLog(user.journal()).of(loop)))
                .flatMap(state -> user.interviews().company(state.loop().company()));
    }

    /// Stores events after whatever else has arrived since the snapshot, unless the interview is over by now.
    static Session<DesignEvent, DesignSession> append(
            Session<DesignEvent, DesignSession> session,
            Function<Session<DesignEvent, DesignSession>, List<DesignEvent>> events) {
        session.store().journal().inTransaction(() -> {
            Session<DesignEvent, DesignSession> latest = session.reloaded();
            if (!latest.state().isOver()) {
                latest.appendAll(events.apply(latest));
            }
        });
        return session.reloaded();
    }

    /// Only the thread of its turns uses it.
    private final class Turns implements InterviewerTurns.Conversation {
        private int seen;

        @Override
        public Optional<Interviewer> interviewer() {
            var latest = new DesignSeat(app, user, session.reloaded());
            seen = latest.session().events().size();
            return latest.isDue() ? Optional.of(latest.interviewer()) : Optional.empty();
        }

        @Override
        public boolean isOpen() {
            return !session.reloaded().state().isOver();
        }

        @Override
        public void say(String words, String model) {
            append(session, _ -> List.of(new DesignEvent.Respond(words, model, "", seen)));
        }

        @Override
        public void fail(String sentence) {
            append(session, _ -> List.of(new DesignEvent.Respond("", "", sentence, seen)));
        }
    }
}
