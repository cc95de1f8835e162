package onsite.explorer.inside;

/// One call of a program, such as `queue.take()`, as it went in one run.
final class Call {
    final String text;

    /// When it can have begun at the latest; 0 if it hasn't done anything yet.
    int begin;

    /// 0 if it never returned.
    int end;

    /// What it returned or threw.
    String result = "";

    boolean threw;

    /// Whether it threw an `AssertionError`, as the classes that come with a kata do if the
    /// submission breaks a rule. The result is then the message.
    boolean rule;

    boolean interrupted;

    /// Whether the explorer itself failed during the call. The result is then the exception.
    boolean ownFault;

    /// How many events the trace had when it returned.
    int events;

    Call(String text) {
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

    /// Whether it was over before the other one began.
    boolean precedes(Call other) {
        return returned() && (other.begin == 0 || end < other.begin);
    }
}
