package onsite.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatementTest {
    private static final List<String> PIECES = List.of(
            "select",
            " ",
            "\n",
            "'a;b'",
            "'it''s :x'",
            " E'\\';'",
            "\"q;\"",
            " $$;:x$$ ",
            "a::x",
            "(",
            ")",
            "é😀",
            "1");
    private static final List<String> COMMENTS = List.of(" -- it's; :x\n", "/* ' /* ; */ ; */", "\n# don't;\n");

    private static String draw(Random random, List<String> pieces) {
        return Stream.generate(() -> DatabaseGenerator.pick(pieces, random))
                .limit(random.nextInt(12))
                .collect(Collectors.joining());
    }

    @Test
    void onlyRealSemicolonsSplitAndOnlyRealParametersAreBound() {
        var random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            String first = "select " + draw(random, PIECES) + " ";
            String source = draw(random, COMMENTS) + first + ":x;" + draw(random, COMMENTS) + "; select 2"
                    + draw(random, COMMENTS);

            assertThat(Statement.split(source).stream().map(it -> it.bound(Map.of("x", "7"))))
                    .as(source)
                    .containsExactly(first + "7", "select 2");
        }
    }

    @Test
    void anyTextIsReadAndEveryPositionLiesInIt() {
        var random = new Random(2);
        List<String> broken = List.of(
                "'", "\"", "$$", "$a$", "/*", "*/", "--", "#", "\n", "\r", ";", ":", "E'", "\\", "(", ")", "x",
                "\u00a0", "\ud83d");
        for (int round = 0; round < 5_000; round++) {
            String source = draw(random, broken);
            for (Statement statement : Statement.split(source)) {
                assertThat(statement.offset(random.nextInt(20), Map.of("x", "long value")))
                        .as(source)
                        .isBetween(0, source.length() - 1);
                assertThat(statement.outline()).as(source).isNotEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT 1 FROM t FOR UPDATE                          | true
            (SELECT 1) UNION (SELECT 2)                         | true
            WITH a AS (SELECT 1) SELECT "update" FROM a         | true
            WITH a AS (SELECT 1) INSERT INTO t SELECT * FROM a  | false
            UPDATE t SET a = 1 RETURNING a                      | true
            CREATE TABLE t AS SELECT 1                          | false
            """)
    void itKnowsWhetherRowsComeBack(String sql, boolean rows) {
        assertThat(Statement.split(sql).getFirst().returnsRows()).isEqualTo(rows);
    }
}
