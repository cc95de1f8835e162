package onsite.app.study.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalSchema;
import onsite.app.platform.store.export.ImportConflict;
import onsite.app.platform.store.export.ImportResult;
import org.junit.jupiter.api.Test;

class ImportReportTest {
    private static ImportReport adding(Map<String, Integer> added) {
        return new ImportReport(new ImportResult(added, List.of(), List.of(), List.of()));
    }

    @Test
    void everyKindOfEntryHasAName() {
        for (JournalEntryKind<?> kind : JournalSchema.INSTALLED.kinds()) {
            assertThat(RecordNames.find(kind.word()))
                    .as("the name of '%s' in RecordNames", kind.word())
                    .isPresent();
            ImportReport report = adding(Map.of(kind.word(), 2));
            assertThat(report.sentences()).singleElement().asString().startsWith("Added 2 ");
            assertThat(report.asPreview(0).summary().getFirst()).startsWith("This export adds 2 ");
        }
    }

    @Test
    void aSummaryNamesThingsAsThePagesDo() {
        assertThat(adding(Map.of("own-list", 1, "tutor", 2, "card-picture", 1, "note", 3, "zone", 1))
                        .sentences())
                .containsExactly("Added 1 picture, 1 list, 3 notes and 2 tutor conversations.");
    }

    @Test
    void aConflictingNoteIsCalledANote() {
        var note = new ImportConflict(1, "note", "problem:two-sum", "two-sum", true, List.of());
        var report = new ImportReport(new ImportResult(Map.of(), List.of(), List.of(), List.of(note)));

        assertThat(report.sentences()).containsExactly("1 note differs and wasn't changed.");
        assertThat(report.asPreview(0).losses())
                .containsExactly("Note: two-sum. The file's version differs, and yours stays.");
    }

    @Test
    void previewAndSummaryExplainErasures() {
        List<ImportResult.Kept> kept = List.of(new ImportResult.Kept("own-list", "Graphs"));
        for (Map<String, Integer> added : List.of(Map.<String, Integer>of(), Map.of("win", 1))) {
            var report = new ImportReport(new ImportResult(added, List.of(), List.of(), List.of(), 2, kept));
            for (List<String> sentences :
                    List.of(report.sentences(), report.asPreview(0).summary())) {
                assertThat(String.join(" ", sentences))
                        .contains(
                                "they stay erased", "List: Graphs. It was erased on another computer, but stays here");
            }
        }
    }
}
