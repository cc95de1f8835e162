package onsite.app.exercises.systemdesign;

import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.Conversation;
import onsite.coach.session.TimedEvent;
import onsite.debrief.Tool;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// A design interview, as its mock round sees it.
record DesignWorkspace(AppContext app, Session<DesignEvent, DesignSession> session)
        implements Workspace.WithConversation {
    /// The simulator and the hints for the interviewer, and afterward the simulator for the coach.
    static List<Tool> tools(RoundKind.Sitting sitting) {
        if (!(sitting.workspace().orElse(null) instanceof DesignWorkspace design)) {
            return List.of();
        }
        if (design.now().isMeasured()) {
            return new SimulatorTool(design.now()).tools();
        }
        return sitting.round().ended() ? List.of() : new InterviewerTools(design.session).all();
    }

    private DesignSession now() {
        return session.state();
    }

    @Override
    public List<Instant> stageChanges() {
        return List.of();
    }

    @Override
    public int stages() {
        return 1;
    }

    @Override
    public String text() {
        return now().timeline(0).currentWork();
    }

    @Override
    public Optional<Instant> editedAt() {
        return Stream.concat(session.events().stream(), session.drafted().stream())
                .map(TimedEvent::at)
                .max(Instant::compareTo);
    }

    @Override
    public void finish(Context request) {
        if (!now().isOver()) {
            DesignTrials.of(request).start(session, DesignEvent.Trial.FINAL);
        }
    }

    @Override
    public Conversation conversation() {
        return new DesignConversation(session);
    }

    @Override
    public String parts() {
        return DesignRoomView.OWN_PARTS;
    }

    @Override
    public boolean hasOpenQuestions() {
        return !now().isWrappingUp() || now().openInvariant().isPresent();
    }

    @Override
    public String describe() {
        return new DesignRoomText(DesignRoomView.of(app, session, "", Optional.empty())).text();
    }

    @Override
    public Optional<Finished> finished(int item) {
        return Optional.of(now())
                .filter(DesignSession::isMeasured)
                .map(over -> new Finished(
                        DesignMeasurement.of(over).task(),
                        over.level(),
                        over.timeline(item).all()));
    }

    @Override
    public String retry(Instant moment, String round) {
        var copy = session.store().beginWith(app.newId(), now().timeline(0).before(moment, app.now(), round));
        new DesignDrafts(copy).followEstimates();
        return copy.address();
    }
}
