package onsite.app.platform.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import onsite.app.ContractType;
import onsite.app.ExerciseContract;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.export.ExportArchive;
import onsite.exercise.ExerciseId;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every exercise type with hints reveals them in order, and remembers them.
@Tag("slow")
final class HintContractTest extends ExerciseContract {

    @ParameterizedTest
    @EnumSource
    void hintsComeInOrderAndADoubleClickIsHarmless(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        int tooEarly = type == ContractType.LAB || type == ContractType.OBJECT_DESIGN ? 404 : 409;

        assertThat(api.form(hint(exercise, 1), Map.of()).statusCode()).isEqualTo(tooEarly);
        assertThat(hintsShown(exercise)).isEmpty();

        post(hint(exercise, 0));
        List<String> first = hintsShown(exercise);
        post(hint(exercise, 0));
        assertThat(hintsShown(exercise)).hasSize(1).isEqualTo(first);

        post(hint(exercise, 1));
        post(hint(exercise, 0));
        assertThat(hintsShown(exercise)).hasSize(2).doesNotHaveDuplicates().startsWith(first.getFirst());
        assertThat(new HintLog(server.store().journal()).steps(HintLog.name(exercise)))
                .hasSize(2);

        // A round hides them, and records those that are opened again.
        SessionId round = startRound(type.round, exercise);
        assertThat(Jsoup.parse(page(exercise)).text()).doesNotContain(first.getFirst());
        post(hint(exercise, 0));
        post(hint(exercise, 0));
        // In the other rounds, the interviewer gives the hints, so the editor lists none.
        assertThat(hintsShown(exercise)).isEqualTo(type == ContractType.PROBLEM ? first : List.of());
        assertThat(new HintLog(server.store().journal()).steps(HintLog.name(exercise)))
                .hasSize(3);

        endRound(round);
        assertThat(hintsShown(exercise)).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void anImportedExportKeepsTheRevealedHints(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        post(hint(exercise, 0));
        post(hint(exercise, 1));

        var export = new ByteArrayInputStream(get("/export.json").getBytes(StandardCharsets.UTF_8));
        new ExportArchive(elsewhere, elsewhere.journal(), ImportedRoundValidator::check).read(export, "The export");

        HintLog.Revealed imported = new HintLog(elsewhere.journal()).of(HintLog.name(exercise));
        assertThat(imported.hints()).containsExactly(0, 1);
        assertThat(imported.editorial()).isFalse();
    }

    private String hint(ExerciseId exercise, int number) {
        return ExerciseRegistry.address(exercise) + "/hints/" + number;
    }

    private List<String> hintsShown(ExerciseId exercise) throws Exception {
        return Jsoup.parse(page(exercise)).select("li[id^=hint-]").eachText();
    }
}
