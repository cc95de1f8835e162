package onsite.incident.drill;

import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;

/// The kinds of operator action. The list is the same in every drill, so it gives nothing away.
public enum ActionType {
    ROLL_BACK("roll back", Target.SERVICE, "Starts the previous release, one server at a time."),
    DEPLOY("deploy", Target.SERVICE, "Starts the newest release, one server at a time."),
    RESTART("restart", Target.SERVICE_OR_SERVER, "Replaces the processes, one server at a time."),
    ADD_SERVER("add a server to", Target.SERVICE, "Starts one more server."),
    TAKE_OUT("take out", Target.SERVER, "The server keeps running, but gets no more requests."),
    PUT_BACK("put back", Target.SERVER, "The server gets requests again."),
    SET("set", Target.SETTING, "Changes a setting on every server of a service."),
    SWITCH_OFF("switch off", Target.SWITCH, "Switches a feature off in the whole shop."),
    SWITCH_ON("switch on", Target.SWITCH, "Switches a feature on in the whole shop."),
    LIMIT("limit", Target.CLIENT, "The load balancer allows this address one request a second."),
    STOP_LIMITING("stop limiting", Target.CLIENT, "Removes the limit for this address."),
    STOP_JOB("stop the", Target.JOB, "Ends a database job, and rolls back what it hasn't committed."),
    SET_ASIDE(
            "set aside the oldest message",
            Target.NONE,
            "Moves the first confirmation in the queue to the dead-letter queue."),
    EMPTY_QUEUE("empty the queue", Target.NONE, "Deletes every confirmation that hasn't been sent."),
    INSTALL_CERTIFICATE(
            "install the newest certificate",
            Target.NONE,
            "Gives payments the newest certificate that the bank has published."),
    POINT_MONITOR("point the monitor at", Target.PATH, "Changes which page the monitor checks."),
    REFUND("refund customers", Target.NONE, "Pays back everybody who has been charged too much so far."),
    RUN("run", Target.SQL, "Runs one SQL statement in the shop's database.");

    /// The kind of argument that a verb takes.
    public enum Target implements KebabCaseEnum {
        NONE,
        SERVICE,
        SERVER,
        SERVICE_OR_SERVER,
        /// Such as `timeout of payments`. The only target that needs a value.
        SETTING,
        SWITCH,
        JOB,
        /// An IP address.
        CLIENT,
        PATH,
        SQL;

        /// Returns the fixed options; empty for free text. Servers and clients aren't included, because only a
        /// running shop knows them.
        public List<String> choices() {
            return switch (this) {
                case SERVICE, SERVICE_OR_SERVER -> KebabCaseEnum.ids(ShopService.class);
                case SETTING ->
                    Stream.of(ShopSetting.values())
                            .flatMap(setting -> setting.defaults().keySet().stream()
                                    .map(service -> setting.id() + " of " + service.id()))
                            .toList();
                case SWITCH -> KebabCaseEnum.ids(FeatureFlag.class);
                case JOB -> List.of("backup", "import", "report");
                case NONE, SERVER, CLIENT, PATH, SQL -> List.of();
            };
        }
    }

    private final String words;
    private final Target target;
    private final String meaning;

    ActionType(String words, Target target, String meaning) {
        this.words = words;
        this.target = target;
        this.meaning = meaning;
    }

    public String words() {
        return words;
    }

    public Target target() {
        return target;
    }

    public String meaning() {
        return meaning;
    }
}
