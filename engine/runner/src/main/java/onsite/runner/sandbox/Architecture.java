package onsite.runner.sandbox;

import java.util.Optional;

/// The processors whose system call numbers Onsite knows.
enum Architecture {
    X86_64(0xC000003E),
    AARCH64(0xC00000B7);

    private final int audit;

    Architecture(int audit) {
        this.audit = audit;
    }

    /// @return empty on any other processor
    static Optional<Architecture> current() {
        return switch (System.getProperty("os.arch")) {
            case "amd64", "x86_64" -> Optional.of(X86_64);
            case "aarch64" -> Optional.of(AARCH64);
            default -> Optional.empty();
        };
    }

    /// The kernel's `AUDIT_ARCH` value.
    int audit() {
        return audit;
    }
}
