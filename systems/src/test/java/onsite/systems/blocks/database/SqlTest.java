package onsite.systems.blocks.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlTest {
    /// Two databases on one file stand for two servers. A statement that kept an old snapshot or
    /// old values would show.
    @Test
    void reusedStatementsAgreeWithAMap(@TempDir Path folder) {
        var put = new Sql("INSERT OR REPLACE INTO pairs VALUES (?, ?)");
        var add = new Sql("INSERT INTO pairs VALUES (?, ?)");
        var expected = new TreeMap<Integer, Integer>();
        var random = new Random(1);
        try (var one = Database.sqlite(folder.resolve("data.db"));
                var other = Database.sqlite(folder.resolve("data.db"))) {
            one.write(db -> db.execute("CREATE TABLE pairs (k INTEGER PRIMARY KEY, v INTEGER)"));
            for (int round = 0; round < 300; round++) {
                Database writer = random.nextBoolean() ? one : other;
                var rows = Stream.generate(() -> List.of(random.nextInt(200), random.nextInt()))
                        .limit(random.nextInt(4))
                        .toList();
                writer.write(db -> put.executeAll(db, rows));
                rows.forEach(row -> expected.put(row.get(0), row.get(1)));
                int key = random.nextInt(200);
                if (expected.putIfAbsent(key, 0) == null) {
                    writer.write(db -> add.execute(db, key, 0));
                } else {
                    assertThatThrownBy(() -> writer.write(db -> add.execute(db, key, 0)))
                            .isInstanceOf(JdbiException.class);
                }
                // More different statements than a connection keeps
                var values = new Sql("SELECT v FROM pairs WHERE k >= ? ORDER BY k -- " + random.nextInt(50));
                List<Integer> found = one.read(db -> values.list(db, row -> row.getInt(1), key));
                assertThat(found)
                        .containsExactlyElementsOf(expected.tailMap(key).values());
            }
        }
    }
}
