package onsite.linearizability;

import java.util.List;

/// The operations that clients performed on a shared object. Use a [HistoryRecorder] to record one.
///
/// @param operations in the order in which they started, without those that failed
public record History(List<Operation> operations) {
    public History {
        operations = List.copyOf(operations);
    }
}
