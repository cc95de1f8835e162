package onsite.incident.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.catalog.Diagnostic;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillCatalogTest {
    private static List<OperatorAction> actions(String... words) {
        return Stream.of(words).map(OperatorAction::parse).toList();
    }

    /// Reads checkout-fails with one change, which has to cause one diagnostic.
    ///
    /// @return the line that it points to, and its message
    private static String mistake(Path root, String old, String wrong) throws IOException {
        Path file = DrillCatalog.file(new Slug("checkout-fails"));
        String text = Files.readString(TestDrills.CONTENT.resolve(file)).replace(old, wrong);
        Files.createDirectories(root.resolve("incidents/checkout-fails"));
        Files.writeString(root.resolve(file), text);
        DrillCatalog read = DrillCatalog.read(root);
        assertThat(read.drills()).isEmpty();
        assertThat(read.diagnostics()).hasSize(1);
        Diagnostic found = read.diagnostics().getFirst();
        return text.lines().toList().get(found.line() - 1).strip() + " ← " + found.message();
    }

    @Test
    void everyDrillThatComesWithOnsiteCanBeRead() {
        assertThat(TestDrills.ALL.diagnostics()).isEmpty();
        assertThat(TestDrills.ALL.drills()).hasSizeGreaterThanOrEqualTo(16);
    }

    @Test
    void aMistakeIsReportedAtItsLineWithTheWayOut(@TempDir Path root) throws IOException {
        assertThat(mistake(root, "do: restart orders", "do: restart order"))
                .isEqualTo("- do: restart order ← There is no service "
                        + ErrorText.quoted("order")
                        + ": use catalog, orders, payments or mailer");
        assertThat(mistake(root, "referred: 8%", "referred: 8")).contains("New York", "from 0% to 50%");
        assertThat(mistake(root, "since: orders 42", "since: orders 43"))
                .startsWith("since: orders 43")
                .contains("did you mean orders 42");
        assertThat(mistake(root, "effect: fixes", "effect: helps")).contains("nothing removes the cause");
        assertThat(mistake(root, "    when: {change: orders 42}\n", ""))
                .startsWith("- id: release")
                .contains("nobody could pin");
    }

    @Test
    void anEditThatDoesNotFitIsReportedAtItsRelease(@TempDir Path root) throws IOException {
        assertThat(mistake(root, "database.with(db -> settle(", "database.with(db -> finish("))
                .startsWith("- release: orders 42")
                .contains("Orders.java doesn't contain the lines to replace");
    }

    @Test
    void aSettingCountsAsTheListedOneOnlyInTheSameDirection() {
        Drill drill = TestDrills.drill("checkout-fails");
        assertThat(drill.remedy(OperatorAction.parse("set connections of orders to 7"))
                        .map(AuthoredActionOutcome::effect))
                .contains(ActionEffect.RETURNS);
        assertThat(drill.remedy(OperatorAction.parse("set connections of orders to 5")))
                .isEmpty();
        assertThat(drill.remedy(OperatorAction.parse("restart orders-1"))).isEmpty();
    }

    @Test
    void anyIndexOnTheRightColumnFixesTheCatalog() {
        Drill drill = TestDrills.drill("catalog-slow");
        assertThat(drill.isFixedBy(actions("run create index x on reviews(product, stars);")))
                .isTrue();
        assertThat(drill.isFixedBy(actions("run create index x on reviews(stars)")))
                .isFalse();
        assertThat(drill.isFixedBy(actions("switch off ratings"))).isFalse();
    }

    @Test
    void aFixThatWasTakenBackDoesNotCount() {
        Drill leak = TestDrills.drill("checkout-fails");
        assertThat(leak.isFixedBy(actions("roll back orders", "restart orders")))
                .isTrue();
        assertThat(leak.isFixedBy(actions("roll back orders", "deploy orders"))).isFalse();
        assertThat(leak.isFixedBy(actions("roll back catalog"))).isFalse();
        Drill timeout = TestDrills.drill("expensive-tea");
        assertThat(timeout.isFixedBy(actions("set timeout of payments to 900"))).isTrue();
        assertThat(timeout.isFixedBy(actions("set timeout of payments to 900", "set timeout of payments to 400")))
                .isFalse();
    }

    @Test
    void evidenceShowsASignalOnlyWithItsKindPlaceAndAmount() {
        IncidentSignal pool = TestDrills.drill("checkout-fails").signals().get(1);
        assertThat(pool.isShownBy(connections(Evidence.Kind.GAUGE, "orders-2", 6)))
                .isTrue();
        assertThat(pool.isShownBy(connections(Evidence.Kind.GAUGE, "orders-2", 5)))
                .isFalse();
        assertThat(pool.isShownBy(connections(Evidence.Kind.GAUGE, "catalog-1", 6)))
                .isFalse();
        assertThat(pool.isShownBy(connections(Evidence.Kind.LOG, "orders-2", 6)))
                .isFalse();
    }

    private static Evidence connections(Evidence.Kind kind, String server, int used) {
        return new Evidence(kind, server, "", "", List.of(new Evidence.Fact("db.client.connection.used", used)));
    }
}
