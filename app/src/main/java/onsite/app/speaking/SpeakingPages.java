package onsite.app.speaking;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.rounds.RoundState;
import onsite.app.store.Person;
import onsite.app.web.Body;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.listening.hearing.Hearing;
import onsite.listening.hearing.Recording;
import onsite.listening.models.Model;

/// Receives audio from the browser, and registers the transcript pages.
public final class SpeakingPages implements Routes {
    /// A page buffers its audio for up to a minute while the server is unreachable.
    private static final Duration AGE_MAX = Duration.ofMinutes(2);

    /// Beyond this, assume that the tab was left open by accident.
    private static final Duration OVERTIME_MAX = Duration.ofHours(1);

    private final House house;
    private final Recordings recordings;

    public SpeakingPages(House house, Recordings recordings) {
        this.house = house;
        this.recordings = recordings;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/speaking/controls", this::controls);
        routes.post("/speaking/{subject}/sound", this::sound);
        new HeardPages(house, recordings).addTo(routes);
    }

    static Optional<Path> model(House house) {
        return house.models().find(Model.HEARING);
    }

    private void controls(Context context) {
        house.templates()
                .render(
                        context,
                        "speaking/controls",
                        Map.of(
                                "ready",
                                model(house).isPresent(),
                                "now",
                                house.now().toEpochMilli()));
    }

    /// The body has the samples, and the query has `at`, the time of the first one. Each `mark` is
    /// `typed`, `code` for the first line of code, `fresh` if a rehearsal begins, or `last`.
    private void sound(Context context) {
        Person person = house.people().apply(context);
        String subject = context.pathParam("subject");
        List<String> marks = context.queryParams("mark");
        byte[] samples = Body.bytes(context, Body.BYTES_MAX);
        if (samples.length % Recording.BYTES_PER_MILLI != 0) {
            throw new Refusal(422, "Invalid audio", "Send whole milliseconds of 16-bit samples, 16,000 per second.");
        }
        var piece = new Recordings.Piece(at(context), samples, marks.contains("typed"), marks.contains("code"));
        if (marks.contains("fresh")) {
            recordings.complete(person, subject);
        }
        try {
            if (!recordings.add(person, subject, piece) && samples.length > 0) {
                Visit visit = house.visit(person);
                recordings.begin(visit.journal(), subject, hearing(visit, subject), piece);
            }
        } catch (IOException e) {
            throw new Refusal(507, "Can't record", "Onsite can't store the recording: " + e.getMessage() + ".");
        }
        if (marks.contains("last")) {
            recordings.complete(person, subject);
        }
        context.status(HttpStatus.NO_CONTENT);
    }

    private Instant at(Context context) {
        return Optional.ofNullable(context.queryParam("at"))
                .filter(text -> text.matches("\\d{1,15}"))
                .map(text -> Instant.ofEpochMilli(Long.parseLong(text)))
                .filter(at -> Duration.between(at, house.now()).abs().compareTo(AGE_MAX) < 0)
                .orElseThrow(() -> new Refusal(
                        422,
                        "Wrong time",
                        "This sound isn't from the last two minutes, so the recording has stopped."));
    }

    /// @throws Refusal if the subject can't be recorded now
    private Hearing hearing(Visit visit, String subject) {
        Optional<RoundState> round = new Occasions(house, visit).round(subject);
        if (round.isEmpty()
                && Occasions.exercise(subject)
                        .flatMap(visit.practice().exercises()::find)
                        .isEmpty()) {
            throw new Refusal(404, "Nothing to record", "There's no round, story or question with this id.");
        }
        if (round.filter(it -> it.runningSince().isEmpty()).isPresent()) {
            throw new Refusal(409, "Not running", "The round is paused or over, so the recording has stopped.");
        }
        if (round.filter(it ->
                        it.used(house.now()).minusMinutes(it.plan().minutes()).compareTo(OVERTIME_MAX) > 0)
                .isPresent()) {
            throw new Refusal(
                    409, "This round has run too long", "The round is more than an hour over its time, so Onsite doesn't record it.");
        }
        return model(house)
                .map(Hearing::new)
                .orElseThrow(() ->
                        new Refusal(409, "No model", "Recording needs the speech model. You can get it in Setup."));
    }
}
