package onsite.concurrency.inside;

/// The timing and result of one call, such as `queue.take()`, in one run of a test program.
final class CallRecord {
    final String text;

    /// The latest logical time at which it can have started; 0 if it hasn't done anything yet.
    int begin;

    /// The logical time at which it returned; 0 if it never did.
    int end;

    /// The return value or exception, as text.
    String result = "";

    boolean threw;

    /// Whether it threw an `AssertionError`, as a kata's given classes do when the submission breaks a rule. The
    /// result is then the message.
    boolean rule;

    boolean interrupted;

    /// Whether the explorer itself failed during the call. The result is then the exception.
    boolean ownFault;

    /// The length of the trace when it returned.
    int events;

    CallRecord(String text) {
        this.text = text;
    }

    void began(int moment) {
        if (begin == 0) {
            begin = moment;
        }
    }

    boolean returned() {
        return end > 0;
    }

    /// Whether it returned before the other call started.
    boolean precedes(CallRecord other) {
        return returned() && (other.begin == 0 || end < other.begin);
    }
}
