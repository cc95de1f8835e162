package onsite.incident.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReleaseSourcesTest {
    private final ShopScenario sale = TestDrills.drill("autumn-sale").scenario();
    private final ReleaseSources releases = sale.releases();

    @Test
    void aReleaseHasTheEditsOfEarlierOnesOfItsService() {
        assertThat(releases.source(ShopService.ORDERS, 41, "Orders.java")).contains("(basket, total)");
        assertThat(releases.source(ShopService.ORDERS, 43, "Orders.java")).contains("(basket, cents)", "ceilDiv");
        assertThat(releases.source(ShopService.CATALOG, 17, "Orders.java")).contains("(basket, total)");
    }

    @Test
    void aReleaseThatIsOnlyBuiltDoesNotRun() {
        assertThat(List.of(
                        releases.oldest(ShopService.ORDERS),
                        releases.deployed(ShopService.ORDERS),
                        releases.newest(ShopService.ORDERS)))
                .containsExactly(41, 42, 43);
    }

    @Test
    void aDiffHasOnlyWhatItsOwnReleaseChanged() {
        assertThat(releases.diff(sale.changes().getFirst().release().orElseThrow()).stream()
                        .filter(line -> line.kind() != DiffLine.Kind.SAME)
                        .map(line -> line.kind() + line.text()))
                .containsExactly(
                        "REMOVED            total += cents - discount / 100 * cents;",
                        "ADDED            total += Math.ceilDiv(cents * (100 - discount), 100);");
    }

    @Test
    void anEditHasToBeUnambiguous() {
        assertThatThrownBy(() -> new ReleasePatch("a", "b").applyTo("a\n  a\n", "A.java"))
                .hasMessageContaining("more than once");
    }
}
