package onsite.app.career.applications;

import static org.assertj.core.api.Assertions.assertThat;

import biweekly.Biweekly;
import biweekly.component.VEvent;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.career.application.Application;
import onsite.career.application.ApplicationStage;
import onsite.career.application.Appointment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ApplicationCalendarTest {
    private static final Instant NOW = Instant.parse("2026-11-09T12:00:00Z");
    private static final LocalDate TODAY = LocalDate.of(2026, 11, 9);
    private static final SubmissionId ID = SubmissionId.next(NOW, new Random(1));
    private static final String UID = "onsite-application-" + ID.text();
    private static final Application ACME = Application.to("Acme", "SRE").at(ApplicationStage.ONSITE);
    private static final Appointment CODING = interview("Coding", 3);
    private static final Appointment DESIGN = interview("Design", 20);

    @TempDir
    private Path folder;

    private Store store;
    private ApplicationStore applications;

    /// Stores no event numbers, like older versions.
    @BeforeEach
    void open() {
        store = Store.open(folder.resolve("onsite.db"));
        applications = new ApplicationStore(store.journal());
        applications.begin(ID, ACME.with(List.of(CODING, DESIGN)), Optional.empty(), NOW);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static Appointment interview(String words, int days) {
        return new Appointment(Appointment.Kind.INTERVIEW, TODAY.plusDays(days), Optional.empty(), words);
    }

    private void enter(Appointment... dates) {
        applications.add(ID, ACME.with(List.of(dates)), Optional.empty(), NOW);
    }

    private String file(LocalDate day) {
        return ApplicationCalendar.of(applications.board(ZoneOffset.UTC, day), applications.revision(), NOW);
    }

    private List<VEvent> events(LocalDate day) {
        return Biweekly.parse(file(day)).first().getEvents();
    }

    private List<String> uids(LocalDate day) {
        return events(day).stream().map(event -> event.getUid().getValue()).toList();
    }

    private int sequence() {
        return events(TODAY).getFirst().getSequence().getValue();
    }

    @Test
    void anInterviewKeepsItsExportedUidWhenAnotherIsCalledOff() {
        assertThat(uids(TODAY)).containsExactly(UID, UID + "-2");
        enter(DESIGN);
        assertThat(uids(TODAY)).containsExactly(UID + "-2");
    }

    @Test
    void anInterviewKeepsItsUidWhenAnotherIsOver() {
        assertThat(uids(TODAY.plusDays(15))).containsExactly(UID + "-2");
    }

    @Test
    void interviewsKeepTheirUidsInAnyOrder() {
        enter(interview("Lunch", 1), DESIGN, interview("Coding", 25));
        assertThat(uids(TODAY)).containsExactly(UID + "-3", UID + "-2", UID);
    }

    @Test
    void movingAnInterviewAndUndoingThatBothRaiseItsSequence() {
        int first = sequence();
        enter(interview("Coding", 4), DESIGN);
        int moved = sequence();
        applications.undo(ID, NOW.plusMillis(1), NOW);

        assertThat(moved).isGreaterThan(first).isLessThan(sequence());
    }

    @Test
    void controlCharactersStayOutOfTheFile() {
        enter(interview("a\013b\0c\177d\re", 3));
        assertThat(file(TODAY)).contains("DESCRIPTION:a\\nb c d\\ne\r\n");
    }
}
