package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;

/// Maelstrom's built-in services for the nodes: three key-value stores and a timestamp oracle.
final class BuiltInServices {
    static final Set<String> NAMES = Set.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    private static final long STORED_BYTES_MAX = 64L << 20;

    /// How many changes a node's view of `seq-kv` can be behind.
    private static final int LAG_MAX = 32;

    private final SequentialStore linearizable;
    private final SequentialStore sequential;
    private final LastWriteWinsStore lastWriteWins;
    private long timestamp;

    BuiltInServices(LongSupplier nanos, Random random) {
        this.linearizable = new SequentialStore(0, random);
        this.sequential = new SequentialStore(LAG_MAX, random);
        this.lastWriteWins = new LastWriteWinsStore(nanos, random);
    }

    /// @param request for one of [#NAMES]
    /// @throws RunAbortedException if the stores are full
    ObjectNode answer(MessageEnvelope request) {
        String type = request.body().path("type").asText();
        boolean oracle = request.dest().equals("lin-tso");
        List<String> fields = StoreRequest.FIELDS.get(type);
        if (oracle && type.equals("ts")) {
            return MessageJson.of("ts_ok").put("ts", timestamp++);
        }
        if (oracle || fields == null) {
            return ErrorCode.NOT_SUPPORTED.body("%s has no \"%s\"".formatted(request.dest(), MessageJson.shown(type)));
        }
        if (!fields.stream().allMatch(request.body()::has)) {
            return ErrorCode.MALFORMED_REQUEST.body(type + " needs " + String.join(", ", fields));
        }
        if (linearizable.bytes() + sequential.bytes() + lastWriteWins.bytes() > STORED_BYTES_MAX) {
            throw new RunAbortedException(
                    RunVerdict.unknown("The nodes stored more than %d MB in the services, which is their limit."
                            .formatted(STORED_BYTES_MAX >> 20)));
        }
        var parsed = new StoreRequest(request.body());
        return switch (request.dest()) {
            case "lin-kv" -> linearizable.answer(request.src(), parsed);
            case "seq-kv" -> sequential.answer(request.src(), parsed);
            default -> lastWriteWins.answer(parsed);
        };
    }
}
