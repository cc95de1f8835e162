package onsite.incident.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class RoutineChangesTest {
    static Collection<String> slugs() {
        return TestDrills.ALL.drills().values().stream()
                .map(drill -> drill.slug().text())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("slugs")
    @Tag("slow")
    void everyServiceCanBeRolledBackAndTheDrillsOwnChangesMove(String slug) {
        Drill written = TestDrills.drill(slug);
        var places = new HashSet<Integer>();
        for (int seed = 1; seed <= 12; seed++) {
            ShopScenario drawn = written.drawn(seed).scenario();

            assertThat(drawn).isEqualTo(written.drawn(seed).scenario());
            assertThat(drawn.changes()).containsSubsequence(written.scenario().changes());
            assertThat(drawn.changes()).extracting(ChangeLogEntry::id).doesNotHaveDuplicates();
            assertThat(drawn.changes().stream().flatMap(it -> it.ago().flatMap(ChangeAge::minutes).stream()))
                    .isSorted();
            for (ShopService service : ShopService.values()) {
                ReleaseSources releases = drawn.releases();
                List<Integer> numbers = drawn.changes().reversed().stream()
                        .flatMap(change -> change.release().stream())
                        .filter(release -> release.service() == service)
                        .peek(release -> assertThat(releases.diff(release)).isNotEmpty())
                        .map(ChangeLogEntry.Release::number)
                        .toList();

                assertThat(numbers)
                        .isEqualTo(IntStream.rangeClosed(releases.oldest(service) + 1, releases.newest(service))
                                .boxed()
                                .toList());
                assertThat(releases.deployed(service)).isGreaterThan(releases.oldest(service));
            }
            places.add(drawn.changes().indexOf(written.scenario().changes().getLast()));
        }
        assertThat(places).hasSizeGreaterThan(1);
        assertThat(written.hasSymptom()).isTrue();
    }

    @Test
    void aFreezeStaysAFreeze() {
        assertThat(TestDrills.drill("nothing-was-deployed")
                        .drawn(3)
                        .scenario()
                        .changes()
                        .getFirst()
                        .ago())
                .contains("23 days");
    }

    @Test
    void aShiftBeginsWithHalfAMinuteOfNormalTraffic() {
        Drill written = TestDrills.drill("checkout-fails");

        assertThat(written.drawn(1).scenario().world())
                .extracting(ScriptedEvent::at)
                .containsExactly(0, 40);
        assertThat(written.drawn(0)).isEqualTo(written);
    }
}
