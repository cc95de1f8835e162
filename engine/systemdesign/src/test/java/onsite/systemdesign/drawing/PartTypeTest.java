package onsite.systemdesign.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import onsite.simulation.design.Product;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PartTypeTest {
    @ParameterizedTest
    @CsvSource({
        "Kakfa, queue, kafka",
        "RedisGEO + server#, cache, redis",
        "Reddis, cache, redis",
        "Postgress, database, postgres",
        "Casandra cluster, database, cassandra",
        "postgresdb, database, postgres",
        "Load balencer, balancer,",
        "User databse, database,",
        "Feed cahce, cache,",
        "KafkaConsumer, worker,",
        "StripeService, service,",
        "Filestore, storage,",
        "Scanner service, service,"
    })
    void aMisspelledOrJoinedNameKeepsItsKind(String name, String kind, String product) {
        PartType type = PartType.guess(name).orElseThrow();
        assertThat(type.kind().id()).isEqualTo(kind);
        assertThat(type.product().map(Product::id)).isEqualTo(Optional.ofNullable(product));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Scanner",
                "Balance",
                "Balances",
                "Schedule",
                "Redistribution",
                "Sessions",
                "SESSIONS",
                "Pilot",
                "Strike"
            })
    void anOrdinaryWordIsNoTypo(String name) {
        assertThat(PartType.guess(name)).isEmpty();
    }
}
