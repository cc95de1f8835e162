package onsite.app.exercises.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.app.TestContent;
import onsite.concurrency.Kata;
import org.junit.jupiter.api.Test;

class KataStatementTest {
    private static final List<Kata> KATAS =
            List.copyOf(new KataType().read(TestContent.ALL).exercises());

    @Test
    void everyKataHasHintsInTheEditor() {
        assertThat(KATAS)
                .isNotEmpty()
                .allSatisfy(kata -> assertThat(new KataEditorAdapter()
                                .guidance(kata, 1)
                                .orElseThrow()
                                .hints())
                        .hasSizeBetween(3, 4));
    }
}
