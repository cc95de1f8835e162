/// The `ship-once` lab. Start with [ExactlyOnceShippingRules]. [ShipOnceDemo] also runs a program on a real
/// [OrderQueue].
@NullMarked
package onsite.labs.rules.shiponce;

import org.jspecify.annotations.NullMarked;
