package onsite.incident.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OperatorActionTest {
    @Test
    void everyActionOfTheMenuCanBeReadFromItsWords() {
        for (ActionType verb : ActionType.values()) {
            List<String> targets = switch (verb.target()) {
                case NONE -> List.of("");
                case SERVER -> List.of("orders-2");
                case CLIENT -> List.of("203.0.113.77");
                case PATH -> List.of("/categories/3");
                case SQL -> List.of("UPDATE t SET a = 'Two  Words'");
                default -> verb.target().choices();
            };
            for (String target : targets) {
                int value = verb == ActionType.SET
                        ? DrillValueParser.parse(ShopSetting.class, target.split(" ", -1)[0], "setting")
                                .most()
                        : 0;
                var action = new OperatorAction(verb, target, value);
                assertThat(OperatorAction.parse(action.words())).isEqualTo(action);
            }
        }
    }

    @Test
    void everydayWordingIsUnderstood() {
        assertThat(Stream.of(
                                " Rollback  Orders",
                                "take orders 2 out",
                                "switch recently viewed off in catalog",
                                "stop report",
                                "set oldest key in payments to 6",
                                "set timeout of orders to 900ms")
                        .map(typed -> OperatorAction.parse(typed).words()))
                .containsExactly(
                        "roll back orders",
                        "take out orders-2",
                        "switch off recently-viewed",
                        "stop the report",
                        "set oldest-key of payments to 6",
                        "set timeout of orders to 900");
    }

    @Test
    void nonsenseGetsASentenceWithTheWayOut() {
        Map.of(
                        "", "roll back, deploy",
                        "roll back", "Name a service",
                        "roll back orders-1", "use catalog, orders",
                        "take out orders", "such as orders-1",
                        "set cache of orders to 5", "only for catalog",
                        "set threads of orders to 9999", "from 1 to 64",
                        "set threads of orders to many", "a whole number",
                        "limit everybody", "by its address",
                        "run", "one SQL statement")
                .forEach((typed, sentence) -> assertThatThrownBy(() -> OperatorAction.parse(typed))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining(sentence));
    }

    @Test
    void aServicesNewValueReplacesThatOfOneServer() {
        var configuration = new ShopConfiguration(List.of(OperatorAction.parse("set key of orders-2 to 6")));
        assertThat(configuration.value(ShopSetting.KEY, "orders-1")).isEqualTo(7);
        assertThat(configuration.value(ShopSetting.KEY, "orders-2")).isEqualTo(6);
        configuration.apply(OperatorAction.parse("set key of orders to 8"));
        assertThat(configuration.value(ShopSetting.KEY, "orders-2")).isEqualTo(8);
    }
}
