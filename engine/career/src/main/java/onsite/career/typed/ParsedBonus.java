package onsite.career.typed;

import java.math.BigDecimal;

/// A yearly bonus: a percentage of the base, or a fixed amount.
public sealed interface ParsedBonus {
    /// A percentage of the base.
    record Percent(BigDecimal percent) implements ParsedBonus {}

    record Fixed(ParsedAmount amount) implements ParsedBonus {}
}
