package onsite.systemdesign.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.debrief.Timeline;
import onsite.systemdesign.Candidate;
import org.junit.jupiter.api.Test;

class DesignTimelineTest {
    private static final String DRAWING = """
            components:
              web: {kind: service, machines: 2, calls: [{to: cache, timeout: 5ms, for: click}]}
              cache: {kind: cache, misses: [db]}
              db: {kind: database, tables: links by code}
            """;

    private final Candidate candidate = new Candidate("url-shortener");

    private List<String> work() {
        return candidate.now().timeline(0).all().of(Timeline.Kind.WORK).stream()
                .map(Timeline.Entry::text)
                .toList();
    }

    @Test
    void labelsEachPieceOfWorkAndAddsNoDefaults() {
        candidate
                .estimates("requests", "7000/s")
                .draws(DRAWING)
                .does(new DesignEvent.Note("POST /links", "links(code)"));

        assertThat(work())
                .containsExactly(
                        "Estimate for “Requests at peak”: 7000/s",
                        """
                Drawing:
                web [service] (machines: 2)
                cache [cache]
                db [database] (tables: links by code)
                Clients → web
                web → cache (for requests: click; timeout: 5ms)
                cache → db, on a miss""",
                        "API:\nPOST /links",
                        "Tables and keys:\nlinks(code)");
    }

    @Test
    void endsWithTheFinalDrawingAfterAChangeWasUndone() {
        candidate.draws(DRAWING).says("More servers.").draws(DRAWING.replace("machines: 2", "machines: 9"));
        candidate.says("No, that's too many.").draws(DRAWING);

        assertThat(work()).hasSize(3).last().asString().contains("machines: 2");
    }

    @Test
    void keepsTheOrderOfEventsAtTheSameTime() {
        candidate.says("First I talk.").draws(DRAWING).says("Then I explain.");

        assertThat(candidate.now().timeline(0).all().entries())
                .filteredOn(Timeline.Entry::isTheirs)
                .extracting(Timeline.Entry::kind)
                .containsExactly(Timeline.Kind.CANDIDATE, Timeline.Kind.WORK, Timeline.Kind.CANDIDATE);
    }
}
