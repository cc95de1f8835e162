package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.store.export.ImportConflict;
import onsite.app.platform.store.export.ImportResult;
import onsite.app.study.imports.ImportReport;
import onsite.career.application.Application;
import onsite.career.application.ApplicationOutcome;
import onsite.career.application.ApplicationStage;
import onsite.career.application.EmailType;
import onsite.career.application.TrackedApplication;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exports as people edit and save them.
@Tag("slow")
class EditedExportTest {
    private static final Instant LATER = FullJournal.NOON.plusSeconds(60);
    private static final SubmissionId INITECH = SubmissionId.next(LATER, new Random(7));
    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    private Path folder;

    private Store store;

    @BeforeEach
    void fill() {
        store = Store.open(folder.resolve("onsite.db"));
        FullJournal.fill(store, store.journal(), new Random(1));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private String export(Journal journal) throws IOException {
        var out = new ByteArrayOutputStream();
        new ExportArchive(store, journal, ImportedRoundValidator::check).write(out, LATER);
        return out.toString(StandardCharsets.UTF_8);
    }

    private ImportResult read(byte[] file, Predicate<ImportConflict> replace) throws IOException {
        return new ExportArchive(store, store.journal(), ImportedRoundValidator::check)
                .read(new ByteArrayInputStream(file), "mine.json", replace, LATER);
    }

    private ImportResult read(String file, Predicate<ImportConflict> replace) throws IOException {
        return read(file.getBytes(StandardCharsets.UTF_8), replace);
    }

    private String title() {
        return store.journal()
                .entries(StoryEntries.KIND)
                .find("a")
                .orElseThrow()
                .body()
                .title();
    }

    @Test
    void anEditedStoryWaitsForAChoice() throws Exception {
        String edited = export(store.journal()).replace("Deadlock", "Livelock");

        ImportResult first = read(edited, _ -> false);
        assertThat(new ImportReport(first).sentences()).containsExactly("1 story differs and wasn't changed.");
        assertThat(first.differences().getFirst().fields())
                .containsExactly(new ImportConflict.Field("title", "Deadlock", "Livelock"));
        assertThat(title()).isEqualTo("Deadlock");

        assertThat(new ImportReport(read(edited, _ -> true)).sentences()).containsExactly("Replaced 1 story.");
        assertThat(title()).isEqualTo("Livelock");
        assertThat(read(edited, _ -> false)).isEqualTo(new ImportResult(Map.of(), List.of(), List.of(), List.of()));
    }

    @Test
    void aStoryThatChangedOnBothComputersIsNamed() throws Exception {
        Journal laptop = store.journal(store.person("laptop", LATER));
        laptop.entries(StoryEntries.KIND).put("a", FullJournal.story("Deadlock"), FullJournal.NOON);
        laptop.entries(StoryEntries.KIND).put("a", FullJournal.story("On the train"), LATER.minusSeconds(5));
        store.journal().entries(StoryEntries.KIND).put("a", FullJournal.story("At home"), LATER);

        assertThat(read(export(laptop), _ -> false).differences())
                .extracting(ImportConflict::name)
                .containsExactly("At home");
        assertThat(title()).isEqualTo("At home");
        read(export(laptop), _ -> true);
        assertThat(title()).isEqualTo("On the train");

        laptop.entries(StoryEntries.KIND).put("a", FullJournal.story("Next day"), LATER.plusSeconds(90_000));
        assertThat(read(export(laptop), _ -> false).overtaken())
                .flatMap(ImportConflict::fields)
                .containsExactly(new ImportConflict.Field("title", "On the train", "Next day"));
        assertThat(title()).isEqualTo("Next day");
    }

    private static Application application(String contact, String notes) {
        return new Application(
                "Initech",
                "",
                ApplicationStage.APPLIED,
                ApplicationOutcome.OPEN,
                contact,
                "",
                "",
                notes,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private void change(Journal journal, Application after, int secondsAgo) {
        new ApplicationStore(journal).add(INITECH, after, Optional.empty(), LATER.minusSeconds(secondsAgo));
    }

    /// Another computer, with the same application as this one.
    private Journal laptop() {
        Journal laptop = store.journal(store.person("laptop", LATER));
        change(laptop, application("", ""), 50);
        change(store.journal(), application("", ""), 50);
        return laptop;
    }

    private TrackedApplication initech() {
        return new ApplicationStore(store.journal())
                .all(ZoneOffset.UTC).stream()
                        .filter(each -> each.id().equals(INITECH.text()))
                        .findFirst()
                        .orElseThrow();
    }

    @Test
    void anEarlierEditOfAnApplicationWaitsForAChoice() throws Exception {
        Journal laptop = laptop();
        change(laptop, application("", "Ask about on-call"), 20);
        change(store.journal(), application("Dana", ""), 10);

        ImportResult first = read(export(laptop), _ -> false);
        assertThat(new ImportReport(first).sentences()).containsExactly("1 application differs and wasn't changed.");
        assertThat(ImportReport.title(first.differences().getFirst())).isEqualTo("Application: Initech");
        assertThat(first.differences().getFirst().fields())
                .containsExactly(
                        new ImportConflict.Field("contact", "Dana", ""),
                        new ImportConflict.Field("notes", "", "Ask about on-call"));
        assertThat(initech().now()).isEqualTo(application("Dana", ""));

        assertThat(read(export(laptop), _ -> true).replaced()).hasSize(1);
        assertThat(initech().now()).isEqualTo(application("", "Ask about on-call"));
        assertThat(initech().changes()).map(TrackedApplication.Change::after).contains(application("Dana", ""));
        assertThat(read(export(laptop), _ -> true))
                .isEqualTo(new ImportResult(Map.of(), List.of(), List.of(), List.of()));
    }

    @Test
    void aLaterEditOfAnApplicationShowsWhatItHides() throws Exception {
        Journal laptop = laptop();
        change(store.journal(), application("Dana", ""), 20);
        change(laptop, application("", "Ask about on-call"), 10);

        assertThat(read(export(laptop), _ -> false).overtaken())
                .flatMap(ImportConflict::fields)
                .contains(new ImportConflict.Field("contact", "Dana", ""));
        assertThat(initech().changes())
                .map(TrackedApplication.Change::after)
                .endsWith(application("Dana", ""), application("", "Ask about on-call"));

        change(laptop, application("Lee", "Ask about on-call"), 5);
        assertThat(read(export(laptop), _ -> false))
                .isEqualTo(new ImportResult(Map.of("application", 1), List.of(), List.of(), List.of()));
    }

    @Test
    void aStepThatHidesNothingIsNoDifference() throws Exception {
        Journal laptop = laptop();
        new ApplicationStore(laptop)
                .add(INITECH, application("", ""), Optional.of(EmailType.STATUS), LATER.minusSeconds(20));
        change(store.journal(), application("Dana", ""), 10);

        assertThat(read(export(laptop), _ -> false))
                .isEqualTo(new ImportResult(Map.of("application", 1), List.of(), List.of(), List.of()));
        assertThat(initech().now()).isEqualTo(application("Dana", ""));
    }

    @Test
    void theWayAFileIsSavedChangesNothing() throws Exception {
        String sorted = JSON.writerWithDefaultPrettyPrinter()
                .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                .writeValueAsString(JSON.readTree(export(store.journal())));
        String saved =
                "\ufeff" + sorted.replace("\n}", ",\n}").replace("} ]", "}, ]").replace("\n", "\r\n");
        assertThat(sorted.indexOf("\"judgements\"")).isLessThan(sorted.indexOf("\"submissions\""));

        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(read(saved.getBytes(charset), _ -> false))
                    .isEqualTo(new ImportResult(Map.of(), List.of(), List.of(), List.of()));
        }
    }

    @Test
    void aMistakeIsRefusedWithItsLineAndTheFix() throws Exception {
        String export = export(store.journal());
        long line = export.substring(0, export.indexOf("Deadlock")).lines().count();
        Map<String, String> advice = Map.of(
                "\"Deadlock\",,", "line " + line + ", .*Remove the extra comma",
                "\"Deadlock\"", "line " + line + ", .*Add the missing comma",
                "\"Dead\nlock\",", "line " + line + ", .*for a line break",
                "\"a\",\"title\":\"b\",", "line " + line + ", .*appears twice",
                "\"a\",\"titel\":\"b\",", "no field \"titel\". .* at line " + (line - 3),
                "null,", "'title' is missing.* at line " + (line - 3));

        advice.forEach((wrong, sentence) -> assertThatThrownBy(
                        () -> read(export.replace("\"Deadlock\",", wrong), _ -> false))
                .hasMessageFindingMatch(sentence));
        assertThatThrownBy(() -> read(export.getBytes(Charset.forName("windows-1252")), _ -> false))
                .hasMessageContaining("Save the file as UTF-8.");
    }

    /// Edits random texts of an export, while the journal goes on.
    @Test
    void whatIsExportedChangedAndImportedIsThereOrNamed() throws Exception {
        Set<String> texts = Set.of(
                "title",
                "action",
                "numbers",
                "role",
                "notes",
                "text",
                "name",
                "limit",
                "seed",
                "note",
                "source",
                "Solution.java");
        for (int seed = 0; seed < 25; seed++) {
            var random = new Random(seed);
            JsonNode file = JSON.readTree(export(store.journal()));
            List<String> edits = new ArrayList<>();
            Set<String> edited = new HashSet<>();
            for (String list : List.of("entries", "submissions", "drafts")) {
                for (JsonNode row : file.get(list)) {
                    List<String> keys = texts.stream()
                            .sorted()
                            .filter(key -> row.findParent(key) != null)
                            .toList();
                    if (!keys.isEmpty()
                            && !row.has("aside")
                            && random.nextInt(4) == 0
                            && edited.add(row.path("kind").asText(list)
                                    + row.path("id").asText())) {
                        String key = keys.get(random.nextInt(keys.size()));
                        edits.add("edit " + seed + "." + edits.size() + ".");
                        ((ObjectNode) row.findParent(key)).put(key, edits.getLast());
                    }
                }
            }
            if (random.nextBoolean()) {
                store.journal().entries(StoryEntries.KIND).put("a", FullJournal.story("Mine " + seed), LATER);
            }
            String mine = title();
            boolean replace = random.nextBoolean();

            ImportResult imported = read(file.toString(), _ -> replace);

            String there = export(store.journal()) + imported.differences();
            assertThat(edits).as("seed %d", seed).allMatch(there::contains);
            if (imported.replaced().stream().noneMatch(each -> each.kind().equals("story"))) {
                assertThat(title()).as("seed %d", seed).isEqualTo(mine);
            }
        }
    }
}
