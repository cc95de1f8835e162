package onsite.systems.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.database.Redis;
import onsite.systems.blocks.resilience.Unavailable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Stops a real PostgreSQL and a real Redis. `bench/outages` measures how long everything takes.
@Tag("slow")
class StoppedEnginesTest {
    @BeforeAll
    static void installed() {
        Assumptions.assumeTrue(DisposableBackingService.installed(), "apt-get install " + BackingService.PACKAGES);
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("it never happened").isLessThan(end);
            LockSupport.parkNanos(10_000_000);
        }
    }

    private static boolean answers(Database database) {
        try {
            return database.read(db ->
                            db.select("SELECT * FROM kept").mapTo(int.class).one())
                    == 7;
        } catch (Unavailable e) {
            return false;
        }
    }

    @Test
    void postgresqlIsDownRatherThanBusyAndComesBack() throws Exception {
        try (var engine = new DisposableBackingService(BackingService.POSTGRESQL)) {
            engine.start();
            try (var database = Database.postgres(engine.address(), "test")) {
                database.write(db -> db.execute("CREATE TABLE kept AS SELECT 7"));

                // In the middle of a transaction
                assertThatThrownBy(() -> database.write(db -> {
                            db.execute("DELETE FROM kept");
                            stop(engine);
                            return 0;
                        }))
                        .isInstanceOf(Unavailable.class);
                // With a wait for each of these, the test would take hours.
                for (int i = 0; i < 1_000; i++) {
                    assertThatThrownBy(() -> database.read(db -> db.execute("SELECT 1")))
                            .isInstanceOf(Unavailable.class)
                            .hasMessageContaining("is down");
                }

                engine.start();
                await(() -> answers(database));
            }
        }
    }

    private static void stop(DisposableBackingService engine) {
        try {
            engine.stop();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void redisRefusesCommandsInsteadOfCollectingThemAndComesBack() throws Exception {
        try (var engine = new DisposableBackingService(BackingService.REDIS)) {
            engine.start();
            try (var redis = new Redis(engine.address())) {
                var connection = redis.client().connect();
                connection.sync().set("kept", "7");

                engine.stop();
                await(() -> !connection.isOpen());
                assertThatThrownBy(() -> connection.sync().set("kept", "8"))
                        .isInstanceOf(RedisException.class)
                        .isNotInstanceOf(RedisCommandTimeoutException.class);

                engine.start();
                await(connection::isOpen);
                await(() -> {
                    try {
                        return connection.sync().get("kept").equals("7");
                    } catch (RedisException e) {
                        return false; // it's still loading
                    }
                });
            }
        }
    }
}
