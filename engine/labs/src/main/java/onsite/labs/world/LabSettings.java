package onsite.labs.world;

import java.util.Set;

/// The fixed parameters of one stage. Each is described at its [Builder] method.
public record LabSettings(
        Set<Fault.Kind> faults,
        int stories,
        boolean isStorageLab,
        int clientTimeoutMillis,
        int clientLatencyMillis,
        int recoveryMillis,
        boolean alwaysWaitsForRecovery,
        boolean clientsTryOthers,
        boolean maySpreadRequests,
        long epoch) {
    public LabSettings {
        faults = Set.copyOf(faults);
    }

    /// @param stories how many random stories a program has to pass
    /// @param faults the kinds that [RandomFaultInjector] may add
    public static Builder of(int stories, Set<Fault.Kind> faults) {
        return new Builder(stories, faults);
    }

    /// How often each broken version's story is played: once unchanged, and then mutated. Storage programs write at
    /// different times, so shifting a crash slightly finds nothing.
    public int variations() {
        return isStorageLab ? 2 : 24;
    }

    /// The budget for shrinking a story, in handler calls: a few seconds.
    public int shrinkingCalls() {
        return isStorageLab ? 50_000 : 400_000;
    }

    public static final class Builder {
        private final int stories;
        private final Set<Fault.Kind> faults;
        private boolean storageLab;
        private int timeout = 500;
        private int latency = 1;
        private int recovery = 1_500;
        private boolean alwaysWaits;
        private boolean tryOthers;
        private boolean spread;
        private long epoch = 1_000_000;

        private Builder(int stories, Set<Fault.Kind> faults) {
            this.stories = stories;
            this.faults = faults;
        }

        /// Files hold only ASCII, [SimulatedRun#diskUses] counts every byte, [StorageCrashInjector] replaces
        /// [RandomFaultInjector], and a client notices at once when its server crashes.
        public Builder storageLab() {
            storageLab = true;
            return this;
        }

        public Builder clientTimeoutMillis(int millis) {
            timeout = millis;
            return this;
        }

        /// The one-way latency between client and server, and a client's delay before its next request. With 0, a
        /// server can get many requests in one millisecond.
        public Builder clientLatencyMillis(int millis) {
            latency = millis;
            return this;
        }

        /// The time that servers get to recover before the last requests.
        public Builder recoveryMillis(int millis) {
            recovery = millis;
            return this;
        }

        /// Whether servers get that time even in a story without last requests.
        public Builder alwaysWaitsForRecovery(boolean waits) {
            alwaysWaits = waits;
            return this;
        }

        /// Clients go to the next server if one is down or refuses.
        public Builder clientsTryOthers() {
            tryOthers = true;
            return this;
        }

        /// [RandomFaultInjector] may spread the requests, so that there's time for an election between them.
        public Builder maySpreadRequests() {
            spread = true;
            return this;
        }

        /// The initial time on the servers' clocks. The default exceeds any clock skew, and keeps a timestamp that a
        /// server has forgotten from looking recent.
        public Builder epoch(long millis) {
            epoch = millis;
            return this;
        }

        public LabSettings build() {
            return new LabSettings(
                    faults, stories, storageLab, timeout, latency, recovery, alwaysWaits, tryOthers, spread, epoch);
        }
    }
}
