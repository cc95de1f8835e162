package onsite.runner.sandbox;

import static onsite.runner.sandbox.SeccompRule.ALLOW;
import static onsite.runner.sandbox.SeccompRule.ASK;
import static onsite.runner.sandbox.SeccompRule.IGNORE;
import static onsite.runner.sandbox.SeccompRule.REFUSE;
import static onsite.runner.sandbox.SeccompRule.UNKNOWN;
import static onsite.runner.sandbox.SeccompRule.error;
import static onsite.runner.sandbox.SeccompRule.ifBits;
import static onsite.runner.sandbox.SeccompRule.ifOneOf;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The system call filters of the Linux sandboxes.
///
/// Both remove kernel attack surface that no submission needs: new namespaces, mounts, tracing, keys, `bpf`,
/// `io_uring`, `userfaultfd`, modules, and sockets. Denied calls return EPERM. `clone3`, whose flags a filter can't
/// read, returns ENOSYS, so that every C library falls back to `clone`.
///
/// Connected stream socket pairs are allowed, because every `asyncio` event loop needs one. Unlike a datagram socket,
/// neither end can connect to another address. Programs in a [PrivateNetwork] may also open sockets to each other.
final class Seccomp {
    static final int CLONE_THREAD = 0x10000;

    static final Set<SystemCall> SIGNALS = Set.of(
            SystemCall.KILL,
            SystemCall.TKILL,
            SystemCall.TGKILL,
            SystemCall.RT_SIGQUEUEINFO,
            SystemCall.RT_TGSIGQUEUEINFO);

    private static final int AF_UNIX = 1;
    private static final List<Integer> INTERNET_FAMILIES = List.of(2, 10);
    private static final int SOCK_STREAM = 1;
    private static final int SOCKET_TYPES = 0xf; // the other bits are flags
    private static final List<Integer> TCP_PROTOCOLS = List.of(0, 6);
    private static final int MSG_FASTOPEN = 0x20000000;
    private static final int NEW_NAMESPACES = 0x7e020000;
    private static final int CLONE_PARENT = 0x8000;
    private static final int O_ACCESS = 3;
    private static final int O_CREAT = 0x40;
    private static final int O_TRUNC = 0x200;
    private static final int O_TMPFILE = 0x400000;

    /// TCGETS, TCGETS2, TIOCGWINSZ, FIONREAD, FIONBIO, FIONCLEX and FIOCLEX.
    private static final List<Integer> HARMLESS_IOCTLS =
            List.of(0x5401, 0x802c542a, 0x5413, 0x541b, 0x5421, 0x5450, 0x5451);

    /// F_SETOWN and F_SETOWN_EX, which aim signals at a process, and F_SETLEASE, which blocks others' `open`.
    private static final List<Integer> FCNTLS_AGAINST_OTHERS = List.of(8, 15, 1024);

    /// The first call that is newer than Linux 6.4. Several of them change files, and so may future ones.
    private static final int FIRST_UNREVIEWED = 451;

    private Seccomp() {}

    /// The filter for a process in its own namespaces, in the layout that `bwrap --seccomp` reads.
    ///
    /// @param networked whether IPv4 and IPv6 sockets are allowed
    static byte[] forNamespaces(Architecture architecture, boolean networked) {
        return SeccompRule.program(architecture, common(networked ? ALLOW : REFUSE), Integer.MAX_VALUE);
    }

    private static Map<SystemCall, SeccompRule> common(SeccompRule internetSocket) {
        var rules = new EnumMap<SystemCall, SeccompRule>(SystemCall.class);
        SystemCall.ATTACK_SURFACE.forEach(call -> rules.put(call, REFUSE));
        rules.put(SystemCall.CLONE3, UNKNOWN);
        rules.put(SystemCall.CLONE, ifBits(0, NEW_NAMESPACES, 0, ALLOW, REFUSE));
        rules.put(SystemCall.SOCKET, ifOneOf(0, INTERNET_FAMILIES, internetSocket, REFUSE));
        rules.put(SystemCall.SOCKETPAIR, ifOneOf(0, List.of(AF_UNIX), ifStream(ALLOW), REFUSE));
        return rules;
    }

    private static SeccompRule ifStream(SeccompRule then) {
        return ifBits(1, SOCKET_TYPES, SOCK_STREAM, then, REFUSE);
    }

    /// The filter for a process that shares the server's account and namespaces. It also refuses what Landlock
    /// doesn't cover.
    ///
    /// @param networked whether TCP is allowed, the only protocol that Landlock can limit to certain ports
    /// @param landlockScopesSignals whether the kernel keeps signals inside the sandbox
    /// @param forksFreely whether only new threads need the supervisor's permission, and not new processes
    /// @param sharesMemory whether System V shared memory is allowed
    static byte[] forLandlock(
            Architecture architecture,
            boolean networked,
            boolean landlockScopesSignals,
            boolean forksFreely,
            boolean sharesMemory) {
        var rules = common(networked ? ifStream(ifOneOf(2, TCP_PROTOCOLS, ALLOW, REFUSE)) : REFUSE);
        SystemCall.UNCHECKED_BY_LANDLOCK.forEach(call -> rules.put(call, REFUSE));
        if (sharesMemory) {
            Stream.of(SystemCall.SHMGET, SystemCall.SHMAT, SystemCall.SHMCTL).forEach(rules::remove);
        }
        addFileRules(rules);
        addProcessRules(rules, forksFreely ? ALLOW : ASK);
        if (!landlockScopesSignals) {
            SIGNALS.forEach(call -> rules.put(call, ASK));
        }
        if (!networked) {
            rules.put(SystemCall.BIND, REFUSE);
            rules.put(SystemCall.CONNECT, REFUSE);
        }
        // TCP Fast Open connects without `connect`.
        rules.put(SystemCall.SENDTO, ifBits(3, MSG_FASTOPEN, 0, ALLOW, REFUSE));
        rules.put(SystemCall.SENDMSG, ifBits(2, MSG_FASTOPEN, 0, ALLOW, REFUSE));
        rules.put(SystemCall.SENDMMSG, ifBits(3, MSG_FASTOPEN, 0, ALLOW, REFUSE));
        return SeccompRule.program(architecture, rules, FIRST_UNREVIEWED);
    }

    private static void addFileRules(Map<SystemCall, SeccompRule> rules) {
        rules.put(SystemCall.OPEN, opening(1));
        rules.put(SystemCall.OPENAT, opening(2));
        rules.put(SystemCall.OPENAT2, UNKNOWN); // a filter can't read its flags
        Stream.of(SystemCall.CREAT, SystemCall.MKDIR, SystemCall.MKDIRAT, SystemCall.LINK, SystemCall.LINKAT)
                .forEach(call -> rules.put(call, ASK));
        rules.put(SystemCall.FALLOCATE, error(Libc.EOPNOTSUPP)); // it can exceed the limit on a file's size
        rules.put(SystemCall.IOCTL, ifOneOf(1, HARMLESS_IOCTLS, ALLOW, error(Libc.ENOTTY)));
        rules.put(SystemCall.FCNTL, ifOneOf(1, FCNTLS_AGAINST_OTHERS, REFUSE, ALLOW));
    }

    /// Before Linux 6.2, Landlock lets a process truncate a file by opening it without write access. It never
    /// checks access mode 3, which is for neither reading nor writing. A file without a name wouldn't count toward
    /// the size of the temporary folder.
    private static SeccompRule opening(int flags) {
        SeccompRule rule = ifBits(flags, O_CREAT, 0, ALLOW, ASK);
        rule = ifBits(flags, O_TRUNC | O_ACCESS, O_TRUNC, REFUSE, rule);
        rule = ifBits(flags, O_ACCESS, O_ACCESS, REFUSE, rule);
        return ifBits(flags, O_TMPFILE, 0, rule, error(Libc.EOPNOTSUPP));
    }

    /// Every process stays in its leader's session and process group, so one signal ends them all. A program that
    /// only wants to detach a child keeps working.
    private static void addProcessRules(Map<SystemCall, SeccompRule> rules, SeccompRule fork) {
        rules.put(
                SystemCall.CLONE,
                ifBits(0, NEW_NAMESPACES | CLONE_PARENT, 0, ifBits(0, CLONE_THREAD, 0, fork, ASK), REFUSE));
        rules.put(SystemCall.FORK, fork);
        rules.put(SystemCall.VFORK, fork);
        rules.put(SystemCall.SETSID, ASK);
        rules.put(SystemCall.SETPGID, IGNORE);
        SeccompRule onItself = ifOneOf(0, List.of(0), ALLOW, REFUSE);
        Stream.of(
                        SystemCall.PRLIMIT64,
                        SystemCall.SCHED_SETAFFINITY,
                        SystemCall.SCHED_SETSCHEDULER,
                        SystemCall.SCHED_SETPARAM,
                        SystemCall.SCHED_SETATTR)
                .forEach(call -> rules.put(call, onItself));
        rules.put(SystemCall.SETPRIORITY, ifOneOf(1, List.of(0), onItself, REFUSE));
    }
}
