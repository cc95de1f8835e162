package onsite.labs.maelstrom;

import java.util.Random;

/// The workloads that Onsite can run.
public enum WorkloadKind {
    ECHO,
    UNIQUE_IDS,
    BROADCAST,
    G_SET,
    G_COUNTER,
    PN_COUNTER,
    KAFKA,
    LIN_KV,
    TXN_RW_REGISTER,
    TXN_LIST_APPEND;

    Workload create(RunSettings settings, Random random) {
        return switch (this) {
            case ECHO -> new EchoWorkload();
            case UNIQUE_IDS -> new UniqueIdsWorkload();
            case BROADCAST -> SetWorkload.broadcast(settings.topology().of(settings.nodes()), random);
            case G_SET -> SetWorkload.growOnly(random);
            case G_COUNTER -> new CounterWorkload(0, random);
            case PN_COUNTER -> new CounterWorkload(-CounterWorkload.DELTA_MAX, random);
            case KAFKA -> new KafkaWorkload(settings.keys(), random);
            case LIN_KV -> new LinKvWorkload(settings.nodes().size(), settings.clients(), random);
            case TXN_RW_REGISTER -> TxnWorkload.registers(settings.consistency(), settings.keys(), random);
            case TXN_LIST_APPEND -> TxnWorkload.lists(settings.consistency(), settings.keys(), random);
        };
    }
}
