package onsite.incident.drill;

import java.util.List;
import onsite.exercise.KebabCaseEnum;

/// A drill's root cause. Every element of a list is an accepted answer, and the first is best.
///
/// @param since ids from [Drill#sinceChoices]
public record RootCause(List<Where> where, List<What> what, List<String> since, String says) {
    public RootCause {
        where = List.copyOf(where);
        what = List.copyOf(what);
        since = List.copyOf(since);
    }

    /// A multiple-choice option for naming the root cause.
    public record Choice(String id, String label) {}

    public enum Where implements KebabCaseEnum {
        CATALOG("catalog"),
        ORDERS("orders"),
        PAYMENTS("payments"),
        MAILER("the mailer"),
        DATABASE("the database"),
        JOB("a database job"),
        MONITOR("the monitor"),
        CLIENT("a client"),
        BANK("the bank"),
        PARTNER("the suggestions provider");

        private final String label;

        Where(String label) {
            this.label = label;
        }

        public Choice choice() {
            return new Choice(id(), label);
        }
    }

    /// The kind of failure. Some are distractors that no drill uses.
    public enum What implements KebabCaseEnum {
        CONNECTION_LEAK("Connections leak"),
        SMALL_POOL("A pool is too small for normal traffic"),
        MEMORY_LEAK("Memory is never freed"),
        SMALL_HEAP("The heap is too small for normal traffic"),
        MISSING_INDEX("A query has no index"),
        LONG_TRANSACTION("A long transaction holds a lock"),
        DEADLOCK("Threads wait for each other's locks"),
        NO_TIMEOUT("A call has no timeout"),
        SHORT_TIMEOUT("A timeout is too short"),
        RETRY_STORM("Retries multiply the load"),
        NOT_IDEMPOTENT("A retry does the work twice"),
        STAMPEDE("Cached entries expire together"),
        POISON_MESSAGE("One message blocks a queue"),
        CONFIGURATION_DRIFT("Servers have different settings"),
        EXPIRED_CERTIFICATE("A certificate has expired"),
        WRONG_CALCULATION("The code computes a wrong result"),
        HEAVY_CLIENT("One client sends too many requests"),
        TOO_FEW_SERVERS("There are too few servers"),
        OUTAGE_ELSEWHERE("Another company's service is down"),
        FULL_DISK("A disk is full"),
        FALSE_ALARM("The check is wrong, and the shop is fine");

        private final String label;

        What(String label) {
            this.label = label;
        }

        public Choice choice() {
            return new Choice(id(), label);
        }
    }

    /// Incident triggers other than a release or a configuration change.
    public enum Trigger implements KebabCaseEnum {
        TRAFFIC("Traffic grew or changed"),
        DATA("A table grew, or got a bad row"),
        JOB("A job started"),
        OTHER_COMPANY("Another company's service got slow or broke"),
        DATE("A date passed");

        private final String label;

        Trigger(String label) {
            this.label = label;
        }

        public Choice choice() {
            return new Choice(id(), label);
        }
    }
}
