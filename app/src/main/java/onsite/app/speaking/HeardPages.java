package onsite.app.speaking;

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
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.rounds.RoundState;
import onsite.app.store.Transcript;
import onsite.app.store.Transcripts;
import onsite.app.web.Chrome;
import onsite.app.web.Moment;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.listening.models.Embedder;

/// Routes for transcripts and their feedback, as a page and as part of a debrief. All recordings of a round belong
/// together. Each rehearsal is separate, and `?at=` selects one.
record HeardPages(House house, Recordings recordings) implements Routes {
    private static final String PATH = "/transcripts";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::list);
        routes.get(PATH + "/{subject}", this::page);
        routes.get(PATH + "/{subject}/summary", this::summary);
        routes.post(PATH + "/{subject}/delete", this::delete);
    }

    private void list(Context context) {
        Visit visit = house.visit(context);
        var occasions = new Occasions(house, visit);
        List<HeardView.Link> links = new ArrayList<>();
        Set<String> addresses = new HashSet<>();
        List<Transcripts.Of> all = new ArrayList<>(visit.journal().transcripts().all());
        all.sort(Comparator.comparing(each -> each.transcript().began()));
        for (Transcripts.Of each : all.reversed()) {
            if (addresses.add(address(each.subject(), "", each.transcript()))) {
                links.add(link(occasions.name(each.subject()), each.subject(), each.transcript()));
            }
        }
        house.show(context, "speaking/transcripts", "Transcripts", Chrome.Section.MOCK, links);
    }

    private HeardView.Link link(String name, String subject, Transcript transcript) {
        return new HeardView.Link(
                name, address(subject, "", transcript), Moment.of(transcript.began(), house.now(), house.zone()));
    }

    private static String address(String subject, String action, Transcript transcript) {
        String query = Occasions.exercise(subject).isPresent()
                ? "?at=" + transcript.began().toEpochMilli()
                : "";
        return PATH + "/" + subject + action + query;
    }

    private void page(Context context) {
        HeardView view = view(context)
                .orElseThrow(() ->
                        new Refusal(404, "No transcript", "Nothing was recorded here, or you deleted the transcript."));
        house.show(
                context,
                "speaking/heard",
                "What your interviewer heard",
                view.isRehearsal() ? Chrome.Section.PRACTICE : Chrome.Section.MOCK,
                new HeardView.Page(view, house.ownModel().name()));
    }

    private void summary(Context context) {
        house.templates()
                .render(
                        context,
                        "speaking/summary",
                        Map.of(
                                "view",
                                view(context),
                                "ready",
                                SpeakingPages.model(house).isPresent(),
                                "now",
                                house.now().toEpochMilli()));
    }

    private void delete(Context context) {
        Visit visit = house.visit(context);
        String subject = context.pathParam("subject");
        recordings.complete(visit.person(), subject);
        for (Transcript each : chosen(context, stored(visit, subject))) {
            visit.journal().transcripts().delete(subject, each.began(), house.now());
        }
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private static List<Transcript> stored(Visit visit, String subject) {
        return subject.matches("[a-z0-9:-]+") ? visit.journal().transcripts().of(subject) : List.of();
    }

    private static List<Transcript> chosen(Context context, List<Transcript> all) {
        if (Occasions.exercise(context.pathParam("subject")).isEmpty()) {
            return all;
        }
        String at = context.queryParam("at");
        return all.reversed().stream()
                .filter(each ->
                        at == null || at.equals(String.valueOf(each.began().toEpochMilli())))
                .limit(1)
                .toList();
    }

    private Optional<HeardView> view(Context context) {
        Visit visit = house.visit(context);
        String subject = context.pathParam("subject");
        var occasions = new Occasions(house, visit);
        Optional<RoundState> round = occasions.round(subject);
        if (round.filter(RoundState::ended).isPresent()) {
            recordings.complete(visit.person(), subject); // no need to wait for more sound
        }
        // Read the progress first, so that a transcript that is stored meanwhile doesn't look lost.
        Optional<Integer> running = recordings.progress(visit.person(), subject);
        List<Transcript> all = stored(visit, subject);
        List<Transcript> chosen = chosen(context, all);
        if (chosen.isEmpty()) {
            return Optional.empty();
        }
        Transcript latest = chosen.getLast();
        Optional<Integer> progress = running.filter(_ -> has(chosen, Transcript.State.OPEN));
        return round.map(occasions::of)
                .or(() -> Occasions.exercise(subject).map(id -> occasions.of(id, latest)))
                .map(occasion -> Heard.of(occasion, chosen))
                .map(heard -> new HeardView(
                        heard.occasion().name(),
                        address(subject, "", latest),
                        heard.occasion().address(),
                        address(subject, "/delete", latest),
                        heard.occasion().isRehearsal(),
                        progress,
                        progress.isPresent() ? "" : trouble(chosen, heard),
                        progress.isPresent() || heard.sentences().isEmpty()
                                ? Optional.empty()
                                : Optional.of(HeardView.Report.of(heard, embedder(heard))),
                        all.reversed().stream()
                                .filter(each -> !chosen.contains(each))
                                .map(each -> link("", subject, each))
                                .toList()));
    }

    /// Only written stories need it.
    private Optional<Embedder> embedder(Heard heard) {
        return heard.occasion().parts().stream().anyMatch(part -> part.story().isPresent())
                ? house.models().embedder()
                : Optional.empty();
    }

    private static boolean has(List<Transcript> transcripts, Transcript.State state) {
        return transcripts.stream().anyMatch(each -> each.state() == state);
    }

    private static String trouble(List<Transcript> transcripts, Heard heard) {
        String what = has(transcripts, Transcript.State.DONE) ? "part of the recording" : "the recording";
        if (has(transcripts, Transcript.State.FAILED)) {
            return "Onsite couldn't transcribe " + what + ", and has deleted the sound. Its log says why.";
        }
        if (has(transcripts, Transcript.State.OPEN)) {
            return "Onsite was stopped before it could transcribe " + what + ", and the sound is gone.";
        }
        return heard.sentences().isEmpty()
                ? "Onsite heard no words. If you spoke, check which microphone your browser uses, and that it isn't muted."
                : "";
    }
}
