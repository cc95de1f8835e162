package onsite.workshop.sandbox;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A system call filter, as the classic BPF program that seccomp(2) takes.
///
/// Namespaces limit what a process can reach; the filter removes kernel attack surface that no submission needs: new
/// namespaces, mounts, tracing, keys, `bpf`, `io_uring`, `userfaultfd`, modules, and sockets. Denied calls return
/// EPERM. `clone3`, whose flags a filter can't read, returns ENOSYS, so that every C library falls back to `clone`.
///
/// Connected stream socket pairs are allowed, because every `asyncio` event loop needs one. Unlike a datagram socket,
/// neither end can connect to another address. Programs in a [PrivateNetwork] may also open sockets to each other.
final class Seccomp {
    private static final int LOAD_WORD = 0x20; // BPF_LD | BPF_W | BPF_ABS
    private static final int JUMP_EQUAL = 0x15; // BPF_JMP | BPF_JEQ | BPF_K
    private static final int JUMP_GREATER_OR_EQUAL = 0x35; // BPF_JMP | BPF_JGE | BPF_K
    private static final int JUMP_ANY_BIT = 0x45; // BPF_JMP | BPF_JSET | BPF_K
    private static final int AND = 0x54; // BPF_ALU | BPF_AND | BPF_K
    private static final int RETURN = 0x06; // BPF_RET | BPF_K
    private static final int ALLOW = 0x7fff0000;
    private static final int KILL_PROCESS = 0x80000000;
    private static final int ERRNO = 0x00050000;
    private static final int EPERM = 1;
    private static final int ENOSYS = 38;
    private static final int NUMBER = 0; // offsets in struct seccomp_data
    private static final int ARCHITECTURE = 4;
    private static final int FIRST_ARGUMENT = 16;
    private static final int SECOND_ARGUMENT = 24;
    private static final int AF_UNIX = 1;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int SOCK_STREAM = 1;
    private static final int SOCKET_TYPES = 0xf; // the other bits are flags
    private static final int NEW_NAMESPACES =
            0x10000000 | 0x00020000 | 0x02000000 | 0x04000000 | 0x08000000 | 0x20000000 | 0x40000000;

    /// The system call numbers of one architecture.
    ///
    /// @param audit the kernel's `AUDIT_ARCH` value
    /// @param abiEnd numbers from here on belong to another ABI; 0 if there is none
    @SuppressWarnings("ArrayRecordComponent") // two constants
    private record Abi(
            int audit, int abiEnd, int cloneCall, int clone3Call, int socketCall, int socketpairCall, int[] refused) {
        static final Abi X86_64 = new Abi(
                0xC000003E,
                0x40000000, // x32
                56,
                435,
                41,
                53,
                new int[] {
                    101, 310, 311, 312, // ptrace, process_vm_readv, process_vm_writev, kcmp
                    155, 161, 165, 166, // pivot_root, chroot, mount, umount2
                    428, 429, 430, 431, 432, 433, 442, // open_tree … fspick, mount_setattr
                    272, 308, // unshare, setns
                    248, 249, 250, // add_key, request_key, keyctl
                    298, 321, 323, // perf_event_open, bpf, userfaultfd
                    425, 426, 427, // io_uring
                    175, 176, 313, 246, 320, 169, 167, 168, // modules, kexec, reboot, swapon, swapoff
                    163, 164, 170, 171, 172, 173, 227, 305, 159, // acct, settimeofday, names, iopl, clocks
                    133, 259, // mknod, mknodat
                    303, 304, // name_to_handle_at, open_by_handle_at
                    434, 438, 424, // pidfd_open, pidfd_getfd, pidfd_send_signal
                    300, 301, // fanotify
                    279, 256, 237, 238, 239, // move_pages, migrate_pages, mbind, set_mempolicy, get_mempolicy
                    134, 139, 156, 180, 212, // obsolete ones
                    103, // syslog
                    251, 252, // ioprio
                });
        static final Abi AARCH64 = new Abi(0xC00000B7, 0, 220, 435, 198, 199, new int[] {
            117, 270, 271, 272, 41, 51, 40, 39, 428, 429, 430, 431, 432, 433, 442, 97, 268, 217, 218, 219, 241, 280,
            282, 425, 426, 427, 105, 106, 273, 104, 294, 142, 224, 225, 89, 170, 161, 162, 112, 266, 171, 33, 264, 265,
            434, 438, 424, 262, 263, 239, 238, 235, 237, 236, 116, 30, 31,
        });
    }

    private record Instruction(int code, int whenTrue, int whenFalse, int value) {}

    private Seccomp() {}

    /// The program, in the layout that `bwrap --seccomp` reads; empty for an unsupported architecture.
    ///
    /// @param networked whether IPv4 and IPv6 sockets are allowed
    static Optional<byte[]> program(String processor, boolean networked) {
        return switch (processor) {
            case "amd64", "x86_64" -> Optional.of(assemble(Abi.X86_64, networked));
            case "aarch64" -> Optional.of(assemble(Abi.AARCH64, networked));
            default -> Optional.empty();
        };
    }

    private static byte[] assemble(Abi abi, boolean networked) {
        List<Instruction> program = new ArrayList<>();
        program.add(new Instruction(LOAD_WORD, 0, 0, ARCHITECTURE));
        program.add(new Instruction(JUMP_EQUAL, 1, 0, abi.audit));
        program.add(new Instruction(RETURN, 0, 0, KILL_PROCESS));
        program.add(new Instruction(LOAD_WORD, 0, 0, NUMBER));
        if (abi.abiEnd != 0) {
            program.add(new Instruction(JUMP_GREATER_OR_EQUAL, 0, 1, abi.abiEnd));
            program.add(new Instruction(RETURN, 0, 0, KILL_PROCESS));
        }
        program.add(new Instruction(JUMP_EQUAL, 0, 1, abi.clone3Call));
        program.add(new Instruction(RETURN, 0, 0, ERRNO | ENOSYS));
        for (int call : abi.refused) {
            program.add(new Instruction(JUMP_EQUAL, 0, 1, call));
            program.add(new Instruction(RETURN, 0, 0, ERRNO | EPERM));
        }
        program.add(new Instruction(JUMP_EQUAL, 0, 5, abi.socketCall));
        program.add(new Instruction(LOAD_WORD, 0, 0, FIRST_ARGUMENT));
        program.add(new Instruction(JUMP_EQUAL, 1, 0, AF_INET));
        program.add(new Instruction(JUMP_EQUAL, 0, 1, AF_INET6));
        program.add(new Instruction(RETURN, 0, 0, networked ? ALLOW : ERRNO | EPERM));
        program.add(new Instruction(RETURN, 0, 0, ERRNO | EPERM));
        program.add(new Instruction(JUMP_EQUAL, 0, 7, abi.socketpairCall));
        program.add(new Instruction(LOAD_WORD, 0, 0, FIRST_ARGUMENT));
        program.add(new Instruction(JUMP_EQUAL, 0, 4, AF_UNIX));
        program.add(new Instruction(LOAD_WORD, 0, 0, SECOND_ARGUMENT));
        program.add(new Instruction(AND, 0, 0, SOCKET_TYPES));
        program.add(new Instruction(JUMP_EQUAL, 0, 1, SOCK_STREAM));
        program.add(new Instruction(RETURN, 0, 0, ALLOW));
        program.add(new Instruction(RETURN, 0, 0, ERRNO | EPERM));
        program.add(new Instruction(JUMP_EQUAL, 0, 3, abi.cloneCall));
        program.add(new Instruction(LOAD_WORD, 0, 0, FIRST_ARGUMENT));
        program.add(new Instruction(JUMP_ANY_BIT, 0, 1, NEW_NAMESPACES));
        program.add(new Instruction(RETURN, 0, 0, ERRNO | EPERM));
        program.add(new Instruction(RETURN, 0, 0, ALLOW));

        ByteBuffer bytes = ByteBuffer.allocate(8 * program.size()).order(ByteOrder.nativeOrder());
        for (Instruction instruction : program) {
            bytes.putShort((short) instruction.code)
                    .put((byte) instruction.whenTrue)
                    .put((byte) instruction.whenFalse)
                    .putInt(instruction.value);
        }
        return bytes.array();
    }
}
