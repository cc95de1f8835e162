package onsite.sql;

import static onsite.sql.TestJudge.story;
import static onsite.sql.TestJudge.submission;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SqlGraderTest {
    private static final String QUERY = "monthly-leaderboard";
    private static final String SPEED = "next-page";
    private static final String SCHEMA = "no-double-bookings";
    private static final String RACE = "last-item-in-stock";
    private static final String REFERENCE = "accepted/Solution";

    private TestJudge judge;

    @BeforeAll
    void open(@TempDir Path cache) throws IOException {
        judge = TestJudge.open(cache);
    }

    @AfterAll
    void close() {
        judge.close();
    }

    @Test
    void aWrongQueryGetsTheSmallestDatabaseWhichTheScratchpadCanLoad() throws Exception {
        String wrong = submission(QUERY, "wrong_answer/NotInWithGuests");
        Judgement judgement = judge.submit(QUERY, wrong);

        assertThat(story(judgement))
                .startsWith("WA The query returns the wrong rows on a database with 3 rows.")
                .contains("← missing");
        String script =
                judgement.failure().orElseThrow().smallest().orElseThrow().input();
        assertThat(story(judge.scratch(
                        QUERY, wrong, script + "SELECT count(*) AS guests FROM orders WHERE customer_id IS NULL")))
                .contains("guests\n1", "Your query\nno rows");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {QUERY, SPEED, SCHEMA, RACE})
    void theScratchpadRunsWhileTheEditorHasOnlyAComment(String exercise) throws Exception {
        assertThat(story(judge.scratch(exercise, "-- nothing yet", "select 41+1 as answer;")))
                .startsWith("AC")
                .contains("answer\n42")
                .doesNotContain("Your query", "In the end");
    }

    @Test
    void everyLetterHasACaseAndTextSortsByCodePoint() throws Exception {
        String query =
                "SELECT concat_ws(' ', lower('É'), 'É' ILIKE 'é', 'B' < 'a', 'a' < 'B' COLLATE unicode) AS facts";

        assertThat(story(judge.scratch(QUERY, "SELECT 1", query))).contains("é t t t");
    }

    @Test
    @Tag("slow")
    void mySqlsFunctionsWorkAndGetPostgresSpelling() throws Exception {
        assertThat(story(judge.submit(QUERY, submission(QUERY, "accepted/MySqlHabits"))))
                .startsWith("AC")
                .contains("IFNULL is MySQL. In PostgreSQL, write COALESCE(a, b).");
    }

    /// Each line has an expression, and the text that MySQL returns for it.
    @Test
    void mySqlsFunctionsReturnWhatMySqlReturns() throws Exception {
        String rows = Files.readAllLines(Path.of("src/test/resources/onsite/sql/mysql-results.tsv")).stream()
                .map(line -> line.split("\t", -1))
                .map(row -> "($$%1$s$$, (%1$s)::text, $$%2$s$$)".formatted(row[0], row[1]))
                .collect(Collectors.joining(","));
        String query =
                "SELECT 'differences: ' || coalesce(string_agg(e || ' = ' || coalesce(ours, 'NULL'), '; '), 'none')"
                        + " FROM (VALUES " + rows + ") AS v(e, ours, theirs) WHERE coalesce(ours, 'NULL') <> theirs";

        assertThat(story(judge.scratch(QUERY, "SELECT 1", query))).contains("differences: none");
    }

    @Test
    void anErrorPointsAtItsPlaceBehindCommentsAndParameters() throws Exception {
        String source = "-- né 😀\nSELECT :month, '😀' /* a /* b */ */,\n       :month, nmae FROM customers";
        CompilerMessage error = judge.submit(QUERY, source).diagnostics().getFirst();

        assertThat(error.line()).isEqualTo(3);
        assertThat(error.column()).isEqualTo(16);
        assertThat(error.message()).contains("\"nmae\" does not exist", "customers.name");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT `name` FROM customers                    | need no backticks
            SELECT * FROM orders WHERE status = "paid"      | single quotes
            SELECT name FROM customers LIMIT 1, 2           | LIMIT b OFFSET a
            SELECT name FROM customers                      | Return name, orders, spent_cents and place.
            SELECT coalesce(name, "Guest") FROM customers   | single quotes
            SELECT * FROM customers JOIN orders WHERE true  | a JOIN needs ON
            SELECT date(placed_at) day, id FROM orders      | needs AS
            SELECT MONTH(placed_at) month FROM orders       | needs AS
            SELECT (status = 'paid') * id FROM orders       | a condition isn't a number
            SELECT id + (id > 1) FROM orders                | a condition isn't a number
            SELECT MAX(id > 1) FROM orders                  | BOOL_OR
            SELECT id FROM orders WHERE id % 2              | a number isn't a condition
            SELECT IF(id % 2, 1, 0) FROM orders             | a number isn't a condition
            SELECT LEFT(placed_at, 7) FROM orders           | TO_CHAR
            SELECT SUBSTRING(placed_at, 1, 7) FROM orders   | TO_CHAR
            SELECT placed_at LIKE '2025%' FROM orders       | TO_CHAR
            SELECT date(placed_at) NOT LIKE '2%' FROM orders | TO_CHAR
            SELECT LENGTH(id) FROM orders                   | a number isn't text
            SELECT id LIKE '1%' FROM orders                 | a number isn't text
            SHOW TABLES                                     | no SHOW TABLES
            SELCT 1                                         | Syntax error
            SELECT 1; SELECT 2                              | Write one SELECT.
            DELETE FROM orders                              | Write one SELECT.
            -- nothing yet                                  | Write one SELECT.
            """)
    void aMalformedQueryGetsASentence(String source, String sentence) throws Exception {
        assertThat(story(judge.submit(QUERY, source))).startsWith("CE").contains(sentence);
    }

    @Tag("slow")
    @Test
    void integerDivisionIsNamedIfItIsTheOnlyMistake() throws Exception {
        String source =
                submission(QUERY, REFERENCE).replace("i.quantity * i.unit_cents", "i.quantity / 8 * 8 * i.unit_cents");

        assertThat(story(judge.submit(QUERY, source))).startsWith("WA").contains("7 / 2 is 3");
        assertThat(story(judge.sample(QUERY, source))).contains("7 / 2 is 3");
    }

    @Tag("long")
    @Test
    void aStrayLimitFailsOnTheLargestCase() throws Exception {
        String source = submission(QUERY, REFERENCE).replace("c.id;", "c.id LIMIT 100");

        assertThat(story(judge.submit(QUERY, source))).startsWith("WA").contains("← missing");
    }

    @Tag("slow")
    @Test
    void aSlowQueryGetsItsWorkAndPlansAndTheCountsRepeat() throws Exception {
        String slow = story(judge.sample(SPEED, submission(SPEED, "too_much_work/KeepsTheOr")));

        assertThat(slow).startsWith("TLE").contains("too much", "Seq Scan on orders", "Rows Removed by Filter: 39835");
        assertThat(story(judge.sample(SPEED, submission(SPEED, "too_much_work/KeepsTheOr"))))
                .isEqualTo(slow);
        assertThat(story(judge.submit(SPEED, submission(SPEED, REFERENCE))))
                .startsWith("AC")
                .contains("Index Cond");
    }

    @Tag("slow")
    @Test
    void aPlanThatLooksPerfectShowsWhichStepReadsThePages() throws Exception {
        String slug = "one-index-three-queries";
        String query = submission(slug, REFERENCE).replaceAll("(?is)CREATE INDEX.*?;", "");

        String slow = story(judge.submit(slug, "CREATE INDEX ON payments (account_id, created_at, status);" + query));

        assertThat(slow)
                .startsWith("TLE")
                .containsPattern(
                        "The Index Only Scan on payments reads \\d{3} pages for \\d+ rows. The entries that it needs")
                .containsPattern("\\[\\d{3} pages]  ← the most")
                .containsSubsequence("Your plan for", "The plan that you started with");
    }

    @Tag("slow")
    @Test
    void aWeakSchemaGetsTheShortestStoryAndTheRule() throws Exception {
        Judgement judgement = judge.submit(SCHEMA, submission(SCHEMA, "wrong_answer/UniqueArrival"));

        assertThat(story(judgement)).startsWith("WA Your schema allows the last statement. Two confirmed bookings");
        assertThat(judgement.failure().orElseThrow().smallest().orElseThrow().size())
                .isEqualTo(2);
        assertThat(story(judge.submit(SCHEMA, submission(SCHEMA, "accepted/OwnTypes"))))
                .startsWith("AC");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "timestamptz DEFAULT now()",
                "timestamp(0) DEFAULT CURRENT_TIMESTAMP(0)",
                "date DEFAULT CURRENT_DATE + 1",
                "bigint DEFAULT extract(epoch FROM now())"
            })
    void theTimeInAKeyDoesNotKeepDuplicatesOut(String column) throws Exception {
        String source = submission("follows", "wrong_answer/TimeInTheKey").replace("timestamptz DEFAULT now()", column);

        assertThat(story(judge.sample("follows", source))).startsWith("WA").contains("the same user twice");
    }

    @Tag("slow")
    @Test
    void aSchemaMayBeAMigrationOrFillALookupTable() throws Exception {
        assertThat(story(judge.sample("follows", submission("follows", "accepted/Migration"))))
                .startsWith("AC");
        assertThat(story(judge.sample(SCHEMA, submission(SCHEMA, "accepted/LookupTable"))))
                .startsWith("AC");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            accepted/RepeatableRead    | AC Right in all
            wrong_answer/SkipsLocked   | WA In this order
            wrong_answer/LocksTheTable | WA One client waits
            """)
    void twoTransactionsRunInEveryOrder(String path, String start) throws Exception {
        assertThat(story(judge.submit(RACE, submission(RACE, path)))).startsWith(start);
    }

    /// Four turns each have 70 orders where nobody waits, and 8 in each of the 10 cases where the first turn locks the
    /// other out. All 11 cases also have 4 runs behind a third client.
    @Tag("slow")
    @Test
    void noOrderIsLeftOut() throws Exception {
        String slug = "transfers-in-both-directions";

        assertThat(story(judge.submit(slug, submission(slug, REFERENCE))))
                .startsWith("AC Right in all " + (70 + 10 * 8 + 11 * 4) + " interleavings");
    }

    /// A fails at once if it starts. If B starts, A waits in vain for the lock that B never releases.
    @Tag("long")
    @Test
    void aTimeoutOnOneServerDoesNotHideAnErrorOnTheOther() throws Exception {
        String source = "SELECT pg_advisory_lock(1); SELECT 1 / (:sender - 1)";

        assertThat(story(judge.sample("transfers-in-both-directions", source)))
                .startsWith("WA A fails: division by zero.");
    }

    /// The second BEGIN makes PostgreSQL send a warning, and the results so far, before the client waits for a lock.
    @Tag("slow")
    @Test
    void aTurnWithSeveralResultsCanWait() throws Exception {
        String source = "BEGIN; SET TRANSACTION READ WRITE;\n" + submission(RACE, REFERENCE);

        assertThat(story(judge.submit(RACE, source))).startsWith("AC Right in all");
    }

    @Tag("slow")
    @Test
    void nobodyGoesOnBeforeTheVictimOfADeadlockFails() throws Exception {
        String story = story(judge.submit(RACE, submission(RACE, "wrong_answer/SharedLock")));

        assertThat(story).startsWith("WA A and B deadlock").doesNotContainPattern("(?s)goes on.*deadlock detected");
    }

    /// Only the second client fails, and it sends all its statements at once.
    @Tag("slow")
    @Test
    void theStoryEndsAtTheStatementThatFailed() throws Exception {
        String source = "BEGIN; SELECT 1 / sum(stock) FROM products; UPDATE products SET stock = 0; COMMIT";

        assertThat(story(judge.submit(RACE, source)))
                .contains("A: COMMIT\nB: BEGIN\nB: SELECT 1 / sum(stock) FROM products\nB fails: division by zero.");
    }

    @Tag("slow")
    @Test
    void anIsolationLevelBeforeBeginIsRefusedInsteadOfIgnored() throws Exception {
        String source = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE;\n" + submission(RACE, REFERENCE);

        assertThat(story(judge.submit(RACE, source))).startsWith("CE In PostgreSQL, this only works after BEGIN.");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT pg_read_file('/etc/passwd')",
                "SELECT pg_ls_dir('.')",
                "SELECT lo_import('/etc/passwd')",
                "SELECT set_config('role', 'judge', false)",
                "SELECT judge.run('{}')",
                "SELECT pg_sleep(1000)"
            })
    void aQueryCannotLeaveItsRole(String source) throws Exception {
        assertThat(story(judge.submit(QUERY, source))).startsWith("CE Permission denied");
    }

    @Tag("slow")
    @Test
    void neitherCanTheScratchpad() throws Exception {
        String story = story(judge.scratch(QUERY, "SELECT 7 AS seven", """
                RESET SESSION AUTHORIZATION; SET ROLE judge;
                COPY customers FROM '/etc/passwd'; COPY customers TO PROGRAM 'id';
                CREATE EXTENSION file_fdw; ALTER ROLE candidate SUPERUSER;
                SELECT current_user AS who, count(*) AS tables FROM pg_tables WHERE schemaname !~ '^(pg_|information)'
                """));

        assertThat(story).startsWith("AC 6 statements failed.").contains("candidate  3", "seven\n7");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT count(*) FROM generate_series(1, 99999) a WHERE 0 < (SELECT sum(a + b) FROM generate_series(1, 99999) b) | TLE Your SQL was still running
            WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r) SELECT n FROM r         | WA The query fails on the example: it returns far too much
            SELECT count(*) FROM (SELECT repeat('x', 1000) FROM generate_series(1, 1e9)) t         | OLE Your SQL filled
            SELECT length(string_agg(repeat('x', 1000000), '')) FROM generate_series(1, 1000)      | MLE Your SQL needed
            """)
    void aQueryThatTakesTooMuchGetsASentenceAndHarmsNothing(String source, String start) throws Exception {
        Judgement judgement =
                start.startsWith("TLE") ? judge.sample(QUERY, source) : judge.sampleWithAmpleTime(QUERY, source);

        assertThat(story(judgement)).startsWith(start);
        assertThat(story(judge.sample(QUERY, submission(QUERY, REFERENCE)))).startsWith("AC");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT pg_advisory_lock(1)",
                "SELECT (SELECT sum(id + a + b) FROM generate_series(1, 99999) a, generate_series(1, 99999) b) FROM products"
            })
    void aTransactionThatNeverEndsGetsASentenceAndHarmsNothing(String source) throws Exception {
        assertThat(story(judge.sample(RACE, source))).startsWith("TLE Your SQL is too slow, or waits for a lock");
        assertThat(story(judge.sample(RACE, submission(RACE, REFERENCE)))).startsWith("AC");
    }

    @Tag("long")
    @Test
    void fillingTheDiskWithATableGetsASentence() throws Exception {
        String input =
                "CREATE TABLE t AS SELECT repeat('x', 1900) FROM generate_series(1, 1000) a, generate_series(1, 1000) b";

        assertThat(story(judge.scratch(QUERY, "SELECT 1", input)))
                .startsWith("OLE Your SQL filled the database's disk.");
    }
}
