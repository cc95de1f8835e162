package onsite.app.platform.store.export;

import static onsite.app.platform.store.FullJournal.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.database.SqliteBackend;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.migrations.Exercises;
import onsite.migrations.ExportFormat;
import onsite.migrations.Migrations;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An import stores the same judgements, whether it can copy them from the file or not.
class ExportJudgementIndexTest {
    private static final String FIELD = "\"sandbox\":\"";

    private static String export = "";
    private static List<String> judgements = List.of();

    @TempDir
    private Path folder;

    private int stores;

    /// Judgements of many lengths, so that they begin and end all over the parser's buffer.
    @BeforeAll
    static void export(@TempDir Path folder) throws IOException {
        var random = new Random(3);
        try (Store store = Store.open(folder.resolve("onsite.db"))) {
            var submission = new Submission(
                    ExerciseId.of("two-sum"),
                    Language.JAVA,
                    new TreeMap<>(Map.of("Solution.java", "class Solution {}")),
                    Optional.empty());
            store.inTransaction(GroupScope.EVERYTHING, () -> {
                for (int i = 0; i < 200; i++) {
                    SubmissionId id = SubmissionId.next(NOON, random);
                    store.submissions().accept(PersonId.LOCAL, id, submission, new TestScope.All(), NOON);
                    store.submissions().judged(id, Judgements.wrong(), NOON);
                    String longer = FIELD + "é€},\\\"".repeat(random.nextInt(1_500));
                    store.write(
                            GroupScope.EVERYTHING,
                            handle -> handle.execute(
                                    "update judgements set judgement = replace(judgement, ?, ?) where submission = ?",
                                    FIELD,
                                    longer,
                                    id.text()));
                }
            });
            var out = new ByteArrayOutputStream();
            archive(store).write(out, NOON);
            export = out.toString(StandardCharsets.UTF_8);
            judgements = judgements(store);
        }
        assertThat(judgements).hasSize(200).anyMatch(each -> each.length() > 8_000);
    }

    private static ExportArchive archive(Store store) {
        return new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty());
    }

    private static List<String> judgements(Store store) {
        return store.read(handle -> handle.select("select judgement from judgements order by submission")
                .mapTo(String.class)
                .list());
    }

    private List<String> imported(String text, Charset charset) throws IOException {
        try (Store store = Store.open(folder.resolve(++stores + ".db"))) {
            try {
                archive(store).read(new ByteArrayInputStream(text.getBytes(charset)), "mine.json");
            } catch (StoreException e) {
                assertThat(store.isEmpty()).isTrue();
                throw e;
            }
            return judgements(store);
        }
    }

    /// Imports the export after a change to its last judgement.
    private List<String> importedWith(UnaryOperator<String> edit) throws IOException {
        String last = judgements.getLast();
        int at = export.lastIndexOf(last);
        return imported(
                export.substring(0, at) + edit.apply(last) + export.substring(at + last.length()),
                StandardCharsets.UTF_8);
    }

    @Test
    void everyJudgementArrivesAsItWasInAnyEncoding() throws IOException {
        assertThat(imported(export, StandardCharsets.UTF_8)).isEqualTo(judgements);
        assertThat(imported("\ufeff" + export, StandardCharsets.UTF_8)).isEqualTo(judgements);
        assertThat(imported(export, StandardCharsets.UTF_16LE)).isEqualTo(judgements);
    }

    @Test
    void aSpaceWithinTheLineShowsThatTheBytesWereCopied() throws IOException {
        assertThat(importedWith(json -> "{ " + json.substring(1)).getLast()).startsWith("{ ");
    }

    @Test
    void whatAnEditorLeavesBehindIsNotStored() throws IOException {
        assertThat(importedWith(json -> json.substring(0, json.length() - 1) + ",}"))
                .isEqualTo(judgements);
        assertThat(importedWith(json -> "{\n" + json.substring(1))).isEqualTo(judgements);
    }

    @Test
    void aDamagedJudgementAtTheEndImportsNothing() {
        assertThatThrownBy(() -> importedWith(json -> json.replace(FIELD, "\"box\":\"")))
                .hasMessageContaining("judgements[199]: 'sandbox' is missing");
        assertThatThrownBy(() -> importedWith(json -> "{\"printed\":\"\"," + json.substring(1)))
                .hasMessageContaining("A key appears twice");
        assertThatThrownBy(() -> importedWith(_ -> "[0,10]")).hasMessageContaining("judgements[199]");
    }

    @Test
    void noMigrationFindsASpanInPlaceOfAJudgement() throws IOException {
        List<Integer> mayReadJudgements = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../migrations/src/main/resources/db"));
                var source = SqliteBackend.temporary()) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains("judgements")) {
                    mayReadJudgements.add(
                            Integer.valueOf(file.getFileName().toString().split("[V_]", -1)[1]));
                }
            }
            for (JavaMigration each : new Migrations(Exercises.NONE)
                    .sqlite(source, "latest")
                    .getConfiguration()
                    .getJavaMigrations()) {
                mayReadJudgements.add(Integer.valueOf(each.getVersion().getVersion()));
            }
        }

        assertThat(mayReadJudgements)
                .as("raise the version in ExportFormat.hasFinalJudgements")
                .isNotEmpty()
                .noneMatch(version -> new ExportFormat(version - 1).hasFinalJudgements());
    }
}
