/// The `small-kafka` lab. [SmallKafkaRules] checks runs against [PartitionedLogModel].
@NullMarked
package onsite.labs.rules.smallkafka;

import org.jspecify.annotations.NullMarked;
