package onsite.app.exercises.systemdesign;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.answers.RoomAnswerSource;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.session.Session;
import onsite.app.platform.session.SessionStore;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.interviewer.Interviewer;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignInterviewCatalog;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// Opens design interviews by their address, for a reader and for an app that holds the interview. Thread-safe. Keep
/// one instance, because it reads the designs on first use.
public final class DesignRooms implements RoomAnswerSource {
    private static final Pattern ADDRESS = Pattern.compile("/" + SystemDesignType.KIND + "/([^/]+)/([^/]+)");

    private final AppContext app;
    private final LazyContent<DesignInterviewCatalog> designs =
            new LazyContent<>(content -> DesignInterviewCatalog.read(content.root()));

    /// An interview as it stands, in plain text.
    ///
    /// @param lines oldest first, such as `Interviewer: Would you like a hint?`
    /// @param screen what the candidate sees and can do at the current step
    /// @param round the id of its mock round; empty for a repair
    public record Snapshot(List<String> lines, String screen, String round, boolean over) {}

    public DesignRooms(AppContext app) {
        this.app = app;
    }

    /// @param address such as `/design/url-shortener/ID`
    /// @return empty if the person has no such interview
    public Optional<Snapshot> snapshot(UserContext user, String address) {
        return find(user, address).map(session -> {
            DesignSession now = session.state();
            var room = DesignRoomView.of(new DesignSeat(app, user, session), "", false, false);
            return new Snapshot(
                    now.lines().stream()
                            .map(line -> (line.byCandidate() ? "Candidate" : line.label()) + ": " + line.words())
                            .toList(),
                    new DesignRoomText(room).text(),
                    now.mockRound(),
                    now.isOver());
        });
    }

    /// What a model needs for its next turn. The tools store what they show.
    ///
    /// @param room such as `/design/url-shortener/ID`
    /// @return empty if the person has no such interview, or it's over
    public Optional<Interviewer> interviewer(UserContext user, String room) {
        return find(user, room)
                .filter(session -> !session.state().isOver())
                .map(session -> new DesignSeat(app, user, session).interviewer());
    }

    @Override
    public Optional<Interview> record(UserContext user, RoundExerciseState item) {
        return find(user, item.room())
                .map(Session::state)
                .filter(DesignSession::isMeasured)
                .map(over -> new Interview(
                        DesignMeasurement.of(over).task(),
                        over.level(),
                        over.timeline(item.index()).all(),
                        new SimulatorTool(over).tools()));
    }

    @Override
    public Optional<String> retry(UserContext user, RoundExerciseState item, Instant moment, String round) {
        return find(user, item.room()).map(session -> {
            var copy = session.store()
                    .beginWith(app.newId(), session.state().timeline(0).before(moment, app.now(), round));
            new DesignDrafts(copy).followEstimates();
            return copy.address();
        });
    }

    private Optional<Session<DesignEvent, DesignSession>> find(UserContext user, String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() || !Slug.isSlug(parts.group(1))) {
            return Optional.empty();
        }
        var exercise = new ExerciseId(SystemDesignType.KIND, new Slug(parts.group(1)));
        Map<Slug, DesignInterview> ours = designs.of(app.content()).interviews();
        if (!ours.containsKey(exercise.slug()) && !ExerciseRegistry.isPasted(exercise)) {
            return Optional.empty();
        }
        var sessions = new SessionStore<>(
                DesignSessionType.format(exercise, slug -> Objects.requireNonNull(ours.get(slug))),
                user.journal(),
                app.clock(),
                Optional.empty());
        return SubmissionId.of(parts.group(2)).flatMap(sessions::find);
    }
}
