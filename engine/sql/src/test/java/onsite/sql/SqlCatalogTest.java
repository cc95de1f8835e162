package onsite.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import onsite.catalog.Diagnostics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SqlCatalogTest {
    @Test
    @Tag("slow")
    void everyExerciseLoadsAndHasItsOwnPlace() {
        var diagnostics = new Diagnostics();
        List<SqlExercise> all = SqlCatalog.read(TestJudge.CONTENT, diagnostics);

        assertThat(diagnostics.all()).isEmpty();
        assertThat(all.stream().map(it -> it.settings().order()))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .isSorted();
    }

    @Test
    void aSchemaThatThePageCannotShowIsRefused() {
        assertThatThrownBy(() -> Schema.parse("CREATE TABLE t (id int);")).hasMessageContaining("a line of its own");
        assertThatThrownBy(() -> Schema.parse("CREATE TABLE t (\n  name text\n);"))
                .hasMessageContaining("called id");
    }

    @Test
    void aCaseMustHaveItsTablesColumns() {
        Schema schema = Schema.parse("CREATE TABLE t (\n  id int,\n  name text\n);");

        assertThatThrownBy(() -> WrittenCase.parseAll("# Example\n## t\n| id |\n|---|\n| 1 |", schema))
                .hasMessageContaining("[id, name]");
        assertThat(WrittenCase.parseAll("# Example\n## t\n| id | name |\n|---|---|\n| -1 | O'Hara |", schema)
                        .getFirst()
                        .database()
                        .inserts())
                .contains("(-1, 'O''Hara')");
    }
}
