package onsite.app.interview.speech;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.Journal;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;

/// Routes for transcripts and their feedback, as a page and as part of a debrief. All recordings of a round belong
/// together. Each rehearsal is separate, and `?at=` selects one.
record TranscriptPages(AppContext app, AudioBuffers recordings) implements Routes {
    private static final String PATH = "/transcripts";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::list));
        routes.get(PATH + "/{subject}", this::page);
        routes.get(PATH + "/{subject}/summary", this::summary);
        routes.post(PATH + "/{subject}/delete", app.withUser(this::delete));
    }

    private void list(UserContext user, Context context) {
        var loader = new RecordedSessionLoader(app, user);
        List<TranscriptView.Link> links = new ArrayList<>();
        Set<String> addresses = new HashSet<>();
        List<TranscriptStore.Of> all = new ArrayList<>(new TranscriptStore(user.journal()).all());
        all.sort(Comparator.comparing(each -> each.transcript().began()));
        for (TranscriptStore.Of each : all.reversed()) {
            if (addresses.add(address(each.subject(), "", each.transcript()))) {
                links.add(link(loader.name(each.subject()), each.subject(), each.transcript()));
            }
        }
        app.show(context, "interview/speech/transcripts", "Transcripts", Section.MOCK, links);
    }

    private TranscriptView.Link link(String name, String subject, Transcript transcript) {
        return new TranscriptView.Link(name, address(subject, "", transcript), app.formatted(transcript.began()));
    }

    static String address(String subject, String action, Transcript transcript) {
        String query = RecordedSessionLoader.exercise(subject).isPresent()
                ? "?at=" + transcript.began().toEpochMilli()
                : "";
        return PATH + "/" + subject + action + query;
    }

    private void page(Context context) {
        TranscriptView view = view(context)
                .orElseThrow(() -> Refusals.notFound(
                        "No transcript", "Nothing was recorded here, or you deleted the transcript."));

        app.show(
                context,
                "interview/speech/heard",
                "What your interviewer heard",
                view.isRehearsal() ? Section.PRACTICE : Section.MOCK,
                view);
    }

    private void summary(Context context) {
        app.templates()
                .render(
                        context,
                        "interview/speech/summary",
                        Map.of(
                                "view",
                                view(context),
                                "ready",
                                SpeakingPages.canHear(app),
                                "recipient",
                                SpeakingPages.recipient(app),
                                "now",
                                app.now().toEpochMilli()));
    }

    private void delete(UserContext user, Context context) {
        String subject = context.pathParam("subject");
        recordings.complete(user.person(), subject);
        Optional<String> round =
                new RecordedSessionLoader(app, user).round(subject).map(RoundState::subject);
        Journal journal = user.journal();
        journal.inTransaction(() -> {
            for (Transcript each : chosen(context, stored(user, subject))) {
                new TranscriptStore(journal).delete(subject, each.began(), app.now());
                new DebriefStore(journal).eraseText(round.orElse(RehearsalSubjects.key(subject, each)), app.now());
            }
        });
        app.store().finishErasures();
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private static List<Transcript> stored(UserContext user, String subject) {
        return subject.matches("[a-z0-9:-]+") ? new TranscriptStore(user.journal()).of(subject) : List.of();
    }

    private static List<Transcript> chosen(Context context, List<Transcript> all) {
        if (RecordedSessionLoader.exercise(context.pathParam("subject")).isEmpty()) {
            return all;
        }
        String at = context.queryParam("at");
        return all.reversed().stream()
                .filter(each ->
                        at == null || at.equals(String.valueOf(each.began().toEpochMilli())))
                .limit(1)
                .toList();
    }

    private Optional<TranscriptView> view(Context context) {
        UserContext user = app.user(context);
        String subject = context.pathParam("subject");
        var loader = new RecordedSessionLoader(app, user);
        Optional<RoundState> round = loader.round(subject);
        if (round.filter(RoundState::ended).isPresent()) {
            recordings.complete(user.person(), subject); // no need to wait for more sound
        }
        // Read the progress first, so that a transcript that is stored meanwhile doesn't look lost.
        Optional<Integer> running = recordings.progress(user.person(), subject);
        List<Transcript> all = stored(user, subject);
        List<Transcript> chosen = chosen(context, all);
        if (chosen.isEmpty()) {
            return Optional.empty();
        }
        Transcript latest = chosen.getLast();
        Optional<Integer> progress = has(chosen, Transcript.State.OPEN) ? running : Optional.empty();
        Optional<RecordedSession> session = round.map(loader::of)
                .or(() -> RecordedSessionLoader.exercise(subject).map(id -> loader.of(id, latest)));
        if (session.isEmpty()) {
            return Optional.empty();
        }
        AlignedTranscript heard = AlignedTranscript.of(session.get(), chosen);
        boolean hasReport = progress.isEmpty() && !heard.sentences().isEmpty();
        var reading = new RehearsalSubjects(app).of(user, subject, latest).map(it -> it.view(user.journal()));
        var otherTakes = all.reversed().stream()
                .filter(each -> !chosen.contains(each))
                .map(each -> link("", subject, each))
                .toList();
        return Optional.of(new TranscriptView(
                heard.occasion().name(),
                address(subject, "", latest),
                heard.occasion().address(),
                address(subject, "/delete", latest),
                heard.occasion().isRehearsal(),
                progress,
                progress.isPresent() ? "" : trouble(chosen, heard),
                hasReport ? Optional.of(TranscriptView.Report.of(heard)) : Optional.empty(),
                reading,
                otherTakes));
    }

    private static boolean has(List<Transcript> transcripts, Transcript.State state) {
        return transcripts.stream().anyMatch(each -> each.state() == state);
    }

    private static String trouble(List<Transcript> transcripts, AlignedTranscript heard) {
        String what = has(transcripts, Transcript.State.DONE) ? "part of the recording" : "the recording";
        if (has(transcripts, Transcript.State.FAILED)) {
            return "Onsite couldn't transcribe " + what + ", and has deleted the audio. Its log says why.";
        }
        if (has(transcripts, Transcript.State.OPEN)) {
            return "Onsite was stopped before it could transcribe " + what + ", and the audio is gone.";
        }
        return heard.sentences().isEmpty()
                ? "Onsite heard no words. If you spoke, check which microphone your browser uses, and that it isn't muted."
                : "";
    }
}
