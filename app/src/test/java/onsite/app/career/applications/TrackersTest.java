package onsite.app.career.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.Ran;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.Terminal;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.StagePassRate;
import onsite.career.application.TrackedApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// Files in the layouts of job trackers.
@Tag("slow")
class TrackersTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 12, 26);
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-12-26T12:00:00Z"), ZoneOffset.UTC);

    @TempDir
    private Path home;

    private static String file(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/onsite/app/career/applications", name));
    }

    private static ApplicationImport table(String text) {
        return new ApplicationImport(text, new ImportMappingOverrides(), TODAY);
    }

    private static List<String> read(String text) {
        ApplicationImport table = table(text);
        assertThat(table.refusal()).isEmpty();
        assertThat(table.problems()).isEmpty();
        return table.listed().stream()
                .map(each -> each.application().company()
                        + " "
                        + new ApplicationStatus(
                                        each.application().stage(),
                                        each.application().outcome())
                                .id()
                        + " "
                        + each.on())
                .toList();
    }

    private Ran run(String text, String... options) throws IOException {
        String file = Files.writeString(home.resolve("jobs.csv"), text).toString();
        String[] words = Stream.concat(Stream.of("applications", file), Stream.of(options))
                .toArray(String[]::new);
        return Ran.of(Map.of("ONSITE_HOME", home.toString()), home, home, CLOCK, port -> port, words);
    }

    private void type(String text, String keys) throws IOException {
        var out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
        Map<String, String> environment = Map.of("ONSITE_HOME", home.toString());
        var terminal = Terminal.of(out, out, false, false, environment);
        var context = new CommandContext(terminal, environment, home, home, Optional.empty(), CLOCK, List.of());
        var command =
                new ImportApplicationsCommand(context, Optional.of(new ByteArrayInputStream(keys.getBytes(UTF_8))));
        assertThat(new CommandLine(command)
                        .execute(Files.writeString(home.resolve("jobs.csv"), text)
                                .toString()))
                .isZero();
    }

    private List<TrackedApplication> stored() {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            return new ApplicationStore(store.journal()).all(ZoneOffset.UTC);
        }
    }

    @Test
    void linkedInsEmailIsTheApplicantsAndItsMonthComesFirst() throws IOException {
        String text = file("linkedin.csv");
        assertThat(read(text)).containsExactly("Larkspur applied 2026-12-14", "Ferrow, Inc. applied 2026-12-03");
        assertThat(table(text).listed().toString()).doesNotContain("me@example.org", "555-0142");
        assertThat(read(text.replace("12/14/26, 4:05 PM", "12/4/26, 4:05\u202fPM")))
                .contains("Larkspur applied 2026-12-04");
        assertThat(read("Saved Date,Job Url,Job Title,Company Name\n\"12/3/26, 9:40 AM\",,SRE,Acme"))
                .containsExactly("Acme saved 2026-12-26");
    }

    @Test
    void huntrsListIsTheStatus() throws IOException {
        assertThat(read(file("huntr.csv")))
                .containsExactly(
                        "Larkspur saved 2026-12-26",
                        "Ferrow screen 2026-12-01",
                        "Quillon rejected 2026-11-10",
                        "Marlin offer 2026-11-02");
    }

    @Test
    void aSpreadsheetsStatusesAreRead() throws IOException {
        assertThat(read(file("sheet-statuses.csv")))
                .map(each -> each.replaceFirst(" 2026.*", ""))
                .containsExactly(
                        "Alder rejected-screen",
                        "Birch withdrawn-offer",
                        "Cedar rejected",
                        "Dogwood applied",
                        "Elm applied",
                        "Fir applied",
                        "Gum screen",
                        "Hazel onsite",
                        "Ivy saved",
                        "Juniper saved",
                        "Kapok signed");
    }

    @ParameterizedTest
    @CsvSource({
        "🚫 Rejected (final round), rejected-onsite",
        "Onsite / Withdrew, withdrawn-onsite",
        "2nd round, screen",
        "No offer, rejected",
        "Declined,",
        "Closed,",
        "Offer rejected,",
        "Offer / Rejected,",
        "Not rejected,",
        "Interview canceled,",
        "Offer ❌,",
        "~~Onsite~~,",
        "Offer?,"
    })
    void aStatusIsReadOnlyIfEveryPartIsClear(String text, String id) {
        assertThat(ApplicationStatus.read(text).map(ApplicationStatus::id)).isEqualTo(Optional.ofNullable(id));
    }

    @Test
    void simplifyAndNotionAreRead() throws IOException {
        run("""
                Job Title,Company Name,Job URL,Applied Date,Status,Status Date,Archived
                SRE,Acme,N/A,2026-11-02T09:30:00.000Z,INTERVIEWING,2026-11-20,No
                """);
        assertThat(stored().getFirst().since()).hasToString("2026-11-20");
        assertThat(read("""
                                \ufeffName,Position,Stage,Status,Date applied
                                Acme (https://www.notion.so/Acme-1),SRE,Onsite,Rejected,"December 3, 2026 2:00 PM (GMT+1)"
                                """)).containsExactly("Acme rejected-onsite 2026-12-03");
        assertThat(read("Company\tApplied?\tDate\nAcme\tYes\tDec 3\nMeta\tNo\t\n"))
                .containsExactly("Acme applied 2026-12-03", "Meta saved 2026-12-26");
    }

    @Test
    void anInterviewWithoutAYearFollowsTheApplication() throws IOException {
        assertThat(table(file("past-interview.csv"))
                        .listed()
                        .getFirst()
                        .application()
                        .dates())
                .map(each -> each.date() + " " + each.time().orElseThrow())
                .containsExactly("2026-12-10 14:00");
        assertThat(table("Company,Interview\nAcme,Nov 10").problems())
                .singleElement()
                .asString()
                .contains("Line 2, Interview", "2026-11-10 or 2027-11-10");
    }

    @Test
    void aTotalIsSkippedByNameUnlessItIsACompany() throws IOException {
        Ran ran = run(file("total-row.csv"));
        assertThat(ran.exit()).isZero();
        assertThat(ran.out()).contains("Added 2 applications.", "Skipped line 5, \"Total: 2\"");
        assertThat(read("Company,Role,Applied\nDecember,,\nTotal,SRE,Dec 3\nTOTAL,1,\n"))
                .containsExactly("Total applied 2026-12-03");
    }

    @Test
    void aMarkdownTableIsRead() throws IOException {
        assertThat(read(file("markdown-table.csv"))).containsExactly("Harbor Tea applied 2026-12-03");
        assertThat(
                        read(
                                "# Jobs\n\nCompany | Applied\n:-- | --:\n**[A \\| B](https://example.org)** | Dec 3\n\nMore soon\n"))
                .containsExactly("A | B applied 2026-12-03");
    }

    @Test
    void anUnknownHeaderIsAQuestion() throws IOException {
        String text = file("unknown-header.csv");
        Ran.assertRefused(run(text), "Firma, Stelle? Add --column NAME=company, or --no-header");
        assertThat(run(text, "--column", "firma=company", "--dry-run").out()).containsPattern("Firma +Company");
        assertThat(stored()).isEmpty();

        run(text, "--column", "Firma=company");
        run("Acme,SRE\nMeta,SRE", "--no-header");
        assertThat(stored()).map(TrackedApplication::company).containsExactlyInAnyOrder("Harbor Tea", "Acme", "Meta");
    }

    @Test
    void aScriptAddsWhatIsClearAndNamesTheRest() throws IOException {
        String text = "Company,Status,Applied\nAcme,Applied,Dec 3\nMeta,Closed,Dec 3\nUber,Applied,3/11/2026\n";
        Ran ran = run(text);
        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.out()).contains("Added 1 application.");
        assertThat(ran.err()).contains("Line 3, Status", "Line 4, Applied", "--status", "--dates");

        assertThat(run(text, "--status", "closed=rejected", "--dates", "dmy").out())
                .contains("Added 2 applications.", "not changed: Acme.");
    }

    @Test
    void theTerminalAsksAndTakesCorrections() throws IOException {
        String text = "Firma,Stand,Datum\nAcme,Absage,3/11/2026\n";
        String answers = "\ncompany\nstatus\napplied\ndmy\nnonsense\nrejected\n";
        type(text, answers + "n\n");
        assertThat(stored()).isEmpty();

        type(text, answers + "Absage=withdrawn\ny\n");
        TrackedApplication added = stored().getFirst();
        assertThat(added.now().outcome().id()).isEqualTo("withdrawn");
        assertThat(added.changes().getFirst().on()).hasToString("2026-11-03");
    }

    @Test
    void aSavedJobHasNoRemindersAndNoOdds() throws IOException {
        run("Company,Status\nAcme,Saved\n");
        List<TrackedApplication> saved = stored();
        assertThat(saved.getFirst().changes()).hasSize(1);
        for (int days : List.of(8, 60)) {
            LocalDate later = TODAY.plusDays(days);
            assertThat(new ApplicationBoard(saved, later).followUps()).isEmpty();
            assertThat(saved.getFirst().isSilent(later)).isFalse();
            assertThat(StagePassRate.of(saved, later)).allMatch(odds -> odds.decided() + odds.waiting() == 0);
        }
        run("Company,Status\nMeta,Signed\n");
        assertThat(new ApplicationBoard(stored(), TODAY).followUps()).isEmpty();
    }

    @Test
    void anImportThatStoppedHalfwayAddsTheRestWhenItIsRepeated() throws IOException {
        String header = "Company,Role,Applied\n";
        String first = "Acme,Backend,2026-03-01\n";
        String again = "Acme,Backend,2026-11-01\n";
        run(header + first);
        run(header + again + first);
        run(header + first + again + again);

        assertThat(stored()).map(each -> each.since().toString()).containsExactlyInAnyOrder("2026-03-01", "2026-11-01");
    }

    @Test
    void aRefusalSaysTheLimit() throws IOException {
        Ran.assertRefused(run("x".repeat(5_000_001)), "larger than 5 MB, the limit for a table");
        Ran.assertRefused(run("Company\n" + "Acme\n".repeat(100_001)), "The limit is 100,000 rows");
    }

    @Test
    void noTextBreaksTheReader() {
        var random = new Random(3);
        List<String> parts = List.of(
                "Company",
                "Status",
                "Interview",
                "Applied",
                "Total",
                "Offer",
                "13/1",
                "0/0/00",
                "2pm",
                "Acme",
                ",",
                ",",
                "\n",
                "\n",
                "|",
                "---",
                "\"",
                "\t",
                " ",
                "[a](http://b.c)");
        for (int i = 0; i < 1000; i++) {
            String text = random.ints(random.nextInt(25), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            ApplicationImport table = table(text);
            assertThat(table.problems()).as(text).allMatch(each -> each.startsWith("Line "));
            assertThat(table.listed())
                    .as(text)
                    .allMatch(each -> !each.application().company().isBlank());
        }
    }

    @Test
    void eachStageMayHaveItsOwnColumn() {
        String text = """
                Company,Applied,Onsite,Offer?,Rejection date
                Acme,Dec 3,TRUE,TRUE,
                Bolt,Dec 3,TRUE,FALSE,Dec 20
                Cog,Dec 3,FALSE,FALSE,
                """;
        assertThat(read(text))
                .containsExactly("Acme offer 2026-12-03", "Bolt rejected-onsite 2026-12-03", "Cog applied 2026-12-03");
        assertThat(table(text).listed().get(1).application().notes()).contains("Dec 20");
    }

    @Test
    void aHeadingGivesItsSectionAStatus() {
        assertThat(read("Company,Applied\nRejected,\nAcme,Nov 3\nDecember,\nBolt,Dec 3"))
                .containsExactly("Acme rejected 2026-11-03", "Bolt applied 2026-12-03");
        String table = "|Company|Applied|\n|-|-|\n|Acme|Dec 3|\n";
        assertThat(read("## Offers\n" + table + "## Rejected\nOh well\n" + table.replace("Acme", "Bolt")))
                .containsExactly("Acme offer 2026-12-03", "Bolt rejected 2026-12-03");
        assertThat(read("# Interviews\n" + table)).containsExactly("Acme applied 2026-12-03");
    }

    @Test
    void applyingAgainIsAnotherApplicationButARepeatedLineIsNot() throws IOException {
        String text = "Company,Applied,Status\nAcme,Mar 3,Rejected\nAcme,Dec 3,Onsite\n";
        assertThat(read(text)).containsExactly("Acme rejected 2026-03-03", "Acme onsite 2026-12-03");
        assertThat(run(text + "Acme,Dec 3,Onsite\n", "--dry-run").out())
                .contains("Skipped line 4", "line 3 has the same", "Found 2 applications.");
    }

    @Test
    void aCellThatSaysCompanyIsNotAHeader() {
        assertThat(read("Name,Position,Date,Source\nAcme,SRE,Dec 3,Company\n"))
                .containsExactly("Acme applied 2026-12-03");
    }

    @Test
    void statisticsAndDittoMarksAreNotCompanies() {
        assertThat(read("Company,Role,Applied\nAcme,SRE,Dec 3\nRejected,0,\nResponse rate,50%,"))
                .containsExactly("Acme applied 2026-12-03");
        assertThat(table("Company,Role\nAcme,SRE\n↳,Backend").problems())
                .singleElement()
                .asString()
                .startsWith("Line 3, Company");
    }

    @Test
    void anInterviewWithoutADateGoesIntoTheNotes() {
        String text = "Company,Date Sent,Response,Interview Date\nAcme,Dec 3,Onsite,TBD";
        assertThat(read(text)).containsExactly("Acme onsite 2026-12-03");
        assertThat(table(text).listed().getFirst().application().notes()).isEqualTo("Interview Date: TBD");
    }
}
