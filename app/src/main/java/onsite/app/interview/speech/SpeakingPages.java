package onsite.app.interview.speech;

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
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.RequestBody;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Routes;
import onsite.localmodels.models.PretrainedModel;
import onsite.localmodels.speech.AudioBuffer;
import onsite.localmodels.speech.OwnNames;
import onsite.localmodels.speech.Recognizers;
import onsite.localmodels.speech.SpeechToText;

/// Receives audio from the browser, and registers the transcript pages.
public record SpeakingPages(AppContext app, AudioBuffers recordings) implements Routes {
    /// A page buffers its audio for up to a minute while the server is unreachable.
    private static final Duration AGE_MAX = Duration.ofMinutes(2);

    /// Beyond this, assume that the tab was left open by accident.
    private static final Duration OVERTIME_MAX = Duration.ofHours(1);

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/speaking/controls", this::controls);
        routes.post("/speaking/{subject}/sound", this::sound);
        new TranscriptPages(app, recordings).addTo(routes);
    }

    static boolean canHear(AppContext app) {
        return model(app).isPresent() || app.languageModels().recognizer().get().isPresent();
    }

    /// The other computer that gets the audio; empty if none does.
    static String recipient(AppContext app) {
        return app.languageModels()
                .recognizer()
                .get()
                .filter(server -> !server.isOnThisMachine())
                .map(LlmEndpoint::host)
                .orElse("");
    }

    private static Optional<Path> model(AppContext app) {
        return app.models().find(PretrainedModel.HEARING);
    }

    private void controls(Context context) {
        boolean missing = Stream.of(PretrainedModel.values())
                .anyMatch(model -> app.models().find(model).isEmpty());
        boolean offer = missing && !RequestIdentity.of(context).inGroup();
        app.templates()
                .render(
                        context,
                        "interview/speech/controls",
                        Map.of(
                                "ready",
                                canHear(app),
                                "recipient",
                                recipient(app),
                                "offer",
                                offer,
                                "now",
                                app.now().toEpochMilli()));
    }

    /// The body has the samples, and the query has `at`, the time of the first one. Each `mark` is
    /// `typed`, `code` for the first line of code, `fresh` if a rehearsal begins, or `last`.
    ///
    /// With the mark `live`, the response is a [TurnOutbox.Heard]. Then `flush` ends the turn, and a turn's
    /// id as a mark confirms it. Each `name` is one on the candidate's board or in their code.
    private void sound(Context context) {
        PersonId person = app.people().apply(context);
        String subject = context.pathParam("subject");
        List<String> marks = context.queryParams("mark");
        byte[] samples = RequestBody.bytes(context, RequestBody.BYTES_MAX);
        if (samples.length % AudioBuffer.BYTES_PER_MILLI != 0) {
            throw Refusals.invalid("Invalid audio", "Send whole milliseconds of 16-bit samples, 16,000 per second.");
        }
        var chunk = new AudioBuffers.AudioChunk(at(context), samples, marks, new OwnNames(context.queryParams("name")));
        if (marks.contains("fresh")) {
            recordings.complete(person, subject);
        }
        try {
            if (!recordings.add(person, subject, chunk) && samples.length > 0) {
                UserContext user = app.user(person);
                recordings.begin(user.journal(), subject, hearing(user, subject), chunk);
            }
        } catch (IOException e) {
            throw new RefusalException(
                    RefusalReason.CANNOT_STORE,
                    "Can't record",
                    "Onsite can't store the recording: " + e.getMessage() + ".");
        }
        if (marks.contains("live")) {
            context.contentType("application/json").result(RecordJson.write(recordings.heard(person, subject, marks)));
        } else {
            context.status(HttpStatus.NO_CONTENT);
        }
        if (marks.contains("last")) {
            recordings.complete(person, subject);
        }
    }

    private Instant at(Context context) {
        return FormParams.query(context, "at")
                .filter(text -> text.matches("\\d{1,15}"))
                .map(text -> Instant.ofEpochMilli(Long.parseLong(text)))
                .filter(at -> Duration.between(at, app.now()).abs().compareTo(AGE_MAX) < 0)
                .orElseThrow(() -> Refusals.invalid(
                        "Wrong time", "This audio isn't from the last two minutes, so the recording has stopped."));
    }

    /// @throws RefusalException if the subject can't be recorded now
    private Recognizers hearing(UserContext user, String subject) {
        Optional<RoundState> round = new RecordedSessionLoader(app, user).round(subject);
        if (round.isEmpty()
                && RecordedSessionLoader.exercise(subject)
                        .flatMap(user.exercises()::find)
                        .isEmpty()) {
            throw Refusals.notFound("Nothing to record", "There's no round, story or question with this id.");
        }
        if (round.filter(it -> it.runningSince().isEmpty()).isPresent()) {
            throw Refusals.conflict("Not running", "The round is paused or over, so the recording has stopped.");
        }
        if (round.filter(it ->
                        it.used(app.now()).minusMinutes(it.plan().minutes()).compareTo(OVERTIME_MAX) > 0)
                .isPresent()) {
            throw Refusals.conflict(
                    "This round has run too long",
                    "The round is more than an hour over its time, so Onsite doesn't record it.");
        }
        if (!canHear(app)) {
            throw Refusals.conflict("No model", "Recording needs the speech model. You can get it in Setup.");
        }
        return new Recognizers(
                model(app).map(SpeechToText::new),
                app.languageModels().recognizer().asServer());
    }
}
