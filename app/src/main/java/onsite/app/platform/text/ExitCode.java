package onsite.app.platform.text;

import onsite.exercise.Verdict;

/// Exit codes, which scripts rely on.
public final class ExitCode {
    public static final int DONE = 0;

    /// Any verdict but Accepted, or a package that failed its check.
    public static final int NOT_ACCEPTED = 1;

    public static final int BAD_INPUT = 2;
    public static final int JUDGE_ERROR = 3;

    private ExitCode() {}

    public static int of(Verdict verdict) {
        return verdict == Verdict.ACCEPTED ? DONE : verdict == Verdict.JUDGE_ERROR ? JUDGE_ERROR : NOT_ACCEPTED;
    }
}
