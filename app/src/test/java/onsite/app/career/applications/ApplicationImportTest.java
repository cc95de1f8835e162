package onsite.app.career.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.Csv;
import onsite.app.platform.text.TextFileDecoder;
import onsite.career.application.TrackedApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ApplicationImportTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 11, 9);

    private static List<String> problems(String table) {
        return new ApplicationImport(table, new ImportMappingOverrides(), TODAY).problems();
    }

    @Test
    void aSpreadsheetIsReadHoweverItWasSaved(@TempDir Path folder) {
        String table = """
                My job search;;
                Salary;Job title;Company Name;Applied;URL;Interview;Time
                "90k; bonus";SRE;Müller, Söhne;13/10/2026;example.com/1;03/12/2026;2pm
                ;;;;;;
                """.replace("\n", "\r\n");
        try (Store store = Store.open(folder.resolve("onsite.db"))) {
            for (String charset : List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252")) {
                Journal journal = store.journal(store.person(charset, Instant.EPOCH));
                var read = new ApplicationImport(
                        TextFileDecoder.decode(table.getBytes(Charset.forName(charset))),
                        new ImportMappingOverrides(),
                        TODAY);
                assertThat(read.addTo(journal, ZoneOffset.UTC, Instant.parse("2026-11-09T12:00:00Z"), new Random(1)))
                        .containsExactly(
                                "Added 1 application.", "Skipped line 1, \"My job search\": it's above the header.");

                TrackedApplication added =
                        new ApplicationStore(journal).all(ZoneOffset.UTC).getFirst();
                assertThat(added.company()).isEqualTo("Müller, Söhne");
                assertThat(added.since()).hasToString("2026-10-13");
                assertThat(added.now().notes()).isEqualTo("Salary: 90k; bonus");
                assertThat(added.now().link()).contains("https://example.com/1");
                assertThat(added.now().dates())
                        .extracting(each -> each.date() + " " + each.time().orElseThrow())
                        .containsExactly("2026-12-03 14:00");
            }
        }
    }

    @Test
    void aHeaderInAnotherLanguageGetsOneSentence() {
        String table = "Firma;Stelle;Datum;Ort;Gehalt\nAcme;SRE;1.10.2026;Bonn;85k\n";
        assertThat(new ApplicationImport(table, new ImportMappingOverrides(), TODAY).refusal())
                .get()
                .asString()
                .startsWith("No column is called \"Company\".");
    }

    @Test
    void anAddressIsNoNameAndAStageWithoutADateIsPointedOut(@TempDir Path folder) {
        try (Store store = Store.open(folder.resolve("onsite.db"))) {
            Journal journal = store.journal(store.person("Anna", Instant.EPOCH));
            var table = new ApplicationImport(
                    "Company,Contact,Stage\nAcme,jo@example.com,onsite", new ImportMappingOverrides(), TODAY);

            assertThat(table.addTo(journal, ZoneOffset.UTC, Instant.parse("2026-11-09T12:00:00Z"), new Random(1)))
                    .anyMatch(each -> each.contains("count from today"));
            var added =
                    new ApplicationStore(journal).all(ZoneOffset.UTC).getFirst().now();
            assertThat(added.contact()).isEmpty();
            assertThat(added.email()).isEqualTo("jo@example.com");
        }
    }

    @Test
    void everyMistakeNamesItsLineAndTheFix() {
        assertThat(problems("Company,Role,Stage\nAcme, Inc.,SRE,\nMeta,SRE,hired?\n,SRE,\n\"Uber,SRE,\n"))
                .satisfiesExactly(
                        each -> assertThat(each).startsWith("Line 2: It has 4 values for 3 columns. Remove"),
                        each -> assertThat(each).startsWith("Line 3, Stage: ").contains("Use applied"),
                        each -> assertThat(each).isEqualTo("Line 4, Company: Enter the name of the company."),
                        each -> assertThat(each).startsWith("Line 5: A quote opens"));
        assertThat(problems("Acme, SRE, Oct 5\nMeta")).isEmpty();
    }

    @Test
    void cellsComeBackAsTheyWereWrittenAndNoTextBreaksTheReader() {
        var random = new Random(7);
        Supplier<String> text = () -> random.ints(random.nextInt(8), 0, 9)
                .mapToObj(i -> "a1/,;\"\n\t ".substring(i, i + 1))
                .collect(Collectors.joining());
        for (int i = 0; i < 500; i++) {
            List<List<String>> rows = Stream.generate(() ->
                            List.of("x" + text.get().stripTrailing(), text.get().strip()))
                    .limit(3)
                    .toList();
            String csv = rows.stream()
                    .map(row -> row.stream()
                            .map(cell -> '"' + cell.replace("\"", "\"\"") + '"')
                            .collect(Collectors.joining(",")))
                    .collect(Collectors.joining("\r\n"));

            assertThat(Csv.rows(csv, ',').stream().map(Csv.Row::cells).toList()).isEqualTo(rows);
            assertThat(problems("Company,Applied\nx" + text.get() + text.get()))
                    .allMatch(each -> each.startsWith("Line "));
        }
    }
}
