package onsite.concurrency.inside;

import java.util.Set;

/// Distinguishes the explorer's internal errors from exceptions that the submission causes.
final class InternalErrorDetector {
    /// Classes that never handle a value of the submission, so it can't make them throw.
    private static final Set<String> SCHEDULER =
            Set.of(ScheduleSearch.class.getName(), LivelockDetector.class.getName(), VectorClock.class.getName());

    private InternalErrorDetector() {}

    static boolean is(Throwable thrown) {
        // The compiler accepted the code, so only our instrumentation can have broken it.
        if (thrown instanceof VerifyError
                || thrown instanceof ClassFormatError
                || thrown instanceof IncompatibleClassChangeError
                || thrown instanceof BootstrapMethodError) {
            return true;
        }
        for (StackTraceElement frame : thrown.getStackTrace()) {
            if (frame.getModuleName() == null) {
                return thrown instanceof RuntimeException && SCHEDULER.contains(frame.getClassName());
            }
        }
        return false;
    }
}
